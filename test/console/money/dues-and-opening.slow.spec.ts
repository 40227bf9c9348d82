import { eventually } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, found } from '../../support/scenes/village';
import { choose, confirmColumns, openTask, paper, send, signIn, updatePreview, type Page } from '../driver';

test('A treasurer enters the opening balances, charges dues, and records the first expenses', async () => {
  const open = (page: Page, path: string) => page.goto(`${server.url}/village/${path}`);
  const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().click();
  const text = async (page: Page) => (await page.getByRole('main').innerText()).replaceAll(/\s+/g, ' ');
  const shows = (page: Page, path: string, words: RegExp) =>
    eventually(
      () => open(page, path).then(() => text(page)),
      (shown) => words.test(shown),
    );
  const balances = async () => {
    const { trialBalance } = await village.by.treasurer.ask('{ trialBalance { account balance { amount } } }');
    const all = trialBalance as { account: string; balance: { amount: string } }[];
    return Object.fromEntries(all.map(({ account, balance }) => [account, Number(balance.amount)]));
  };
  const booked = (expected: Record<string, number>) =>
    eventually(balances, (actual) => Object.entries(expected).every(([account, amount]) => actual[account] === amount));
  const approve = async (question: string) => {
    await openTask(coordinator, question);
    await press(coordinator, /^Approve/);
  };
  const approveEntries = async () => {
    await open(coordinator, 'money/confirm');
    const shown = await text(coordinator);
    // An entry with a warning is not ticked beforehand.
    for (const entry of await coordinator.getByRole('checkbox').all()) await entry.check();
    await send(coordinator, 'Approve selected');
    return shown;
  };
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { by, members } = village;
  const [treasurer, coordinator, member] = await signIn(server, village, [
    by.treasurer,
    by.coordinator,
    members[0]!.by,
  ]);

  await step('enters the opening balances with a pasted list, and corrects a name in the preview', async () => {
    await open(treasurer, 'money/opening');
    await treasurer.getByLabel('Balances at the end of').fill('2025-12-31');
    await treasurer.getByLabel('Bank').fill('10,000');
    await treasurer.getByLabel('Loans to repay').fill('1500');
    const rows = ['Name\tAmount\tDue date\tInvoice', 'Presser 0\t400\t2024-11-30\tA-1', 'Seed Onion\t2000\t\tS-9'];
    rows.push('Presser 1\t#DIV/0!\t\tA-2');
    await treasurer.getByLabel(/paste/i).fill(rows.join('\n'));
    await press(treasurer, 'Preview');
    await confirmColumns(treasurer);
    expect(await text(treasurer)).toMatch(/No member or supplier has this name.*A formula failed.*rows to correct/);
    await treasurer.getByLabel('Cell A3').fill('Seed Union');
    await treasurer.getByLabel('Leave out row 4').check();
    await updatePreview(treasurer);
    expect(await text(treasurer)).toMatch(/Left for the reserve\s*(ETB )?6,900\.00/);
    await send(treasurer, 'Send for approval');
    expect(await text(treasurer)).toMatch(/Waiting for approval.*Presser 0/);
    await openTask(coordinator, 'opening balances');
    expect(await text(coordinator)).toMatch(
      /changed on import.*3 Seed Onion.*Seed Union.*4 Presser 1 · #DIV\/0! · A-2 yes/,
    );
    await approve('opening balances');
    await booked({ bank: 10_000, loan: -1_500, reserve: -6_900, opening: 0 });
  });

  await step('lets the member check its opening balance, and dispute a debt that was due long ago', async () => {
    await openTask(member, 'Check your opening balance');
    await choose(member, 'Report a problem');
    await member.locator('[name=statement]').fill('We paid this in March.');
    await member.locator('form:has([name=statement]) button').click();
    await shows(member, 'money', /In dispute/);
    await choose(member, 'View dispute');
    expect(await text(member)).toContain('We paid this in March.');
    await shows(treasurer, 'disputes', /Presser 0/);
  });

  await step('previews dues with a joining fee, which members owe once they are approved', async () => {
    await open(treasurer, 'money/dues');
    await treasurer.getByRole('link', { name: 'Charge dues' }).click();
    await treasurer.getByLabel('Amount for each member').fill('a lot');
    await press(treasurer, 'Preview');
    expect(await text(treasurer)).toMatch(/a lot/);
    await treasurer.getByLabel('Amount for each member').fill('200');
    await treasurer.getByText('Add a joining fee').click();
    await treasurer.getByLabel('Joining fee').fill('50');
    await press(treasurer, 'Preview');
    expect(await text(treasurer)).toMatch(/2 of 2 members will be charged.*500\.00/);
    await send(treasurer, 'Send for approval');
    await approve('Charge these dues?');
    await booked({ 'revenue:dues': -400, 'revenue:joining_fees': -100 });
    await shows(member, 'money', /Dues 2026.*200\.00/);
  });

  await step('charges nobody twice when the dues are repeated, until one member’s dues are reversed', async () => {
    const openRun = () =>
      open(treasurer, 'money/dues').then(() => treasurer.getByRole('link', { name: 'Dues 2026' }).click());
    const repeat = async () => {
      await openRun();
      await treasurer.getByRole('link', { name: 'Charge new members' }).click();
      await press(treasurer, 'Preview');
      return text(treasurer);
    };
    expect(await repeat()).toMatch(/nobody to charge.*Already charged for this period/);
    await openRun();
    await choose(treasurer, 'Withdraw entries');
    await treasurer.getByLabel('What to withdraw').selectOption('Presser 1');
    await send(treasurer, 'Withdraw', { Reason: 'Honorary member' });
    await approve('Approve a change to dues');
    await booked({ 'revenue:dues': -200, 'revenue:joining_fees': -50 });
    expect(await repeat()).toMatch(/1 of 2 members will be charged/);
  });

  await step('hides dues runs and others’ disputes from a member, and refuses an unknown party', async () => {
    const { by } = village.members[0]!;
    const { duesRuns } = await village.by.treasurer.ask('{ duesRuns { id } }');
    expect(await by.ask('{ duesRuns { id } }')).toEqual({ duesRuns: null });
    expect(await by.ask(`{ node(id: "${duesRuns[0].id}") { id } }`)).toEqual({ node: null });
    expect(await village.members[1]!.by.ask('{ batchDisputes { id } }')).toEqual({ batchDisputes: [] });
    const party = { kind: 'MEMBER', id: 'enterprise_unknown' };
    const list = { datedAt: '2025-12-31T00:00:00Z', lines: [{ kind: 'RECEIVABLE', party, amount: birr(1) }] };
    await expect(by.does('proposeOpeningList', list)).rejects.toThrow(/NOT_PERMITTED/);
    await expect(village.by.treasurer.does('proposeOpeningList', list)).rejects.toThrow(/NOT_FOUND/);
  });

  await step('records the rent with its receipt, and a shortfall with its reason', async () => {
    await open(treasurer, 'money/expense');
    await treasurer.getByLabel('Category').selectOption('Rent and utilities');
    await treasurer.getByLabel('Receipt or invoice').setInputFiles(paper);
    await send(treasurer, 'Record an expense', { Amount: '1,200', 'What it was for': 'Store, January' });
    await open(treasurer, 'money/entry');
    await treasurer.getByLabel('Category').selectOption('Expense: Missing money');
    await treasurer.getByLabel('Amount').fill('15');
    await treasurer.getByLabel('What it was for').fill('Counted');
    await treasurer.getByLabel('Voucher number').fill('C1');
    await press(treasurer, 'Record income or an expense');
    await treasurer.getByLabel('Yes, the difference is in the bank').waitFor();
    await open(treasurer, 'money/shortfall');
    await treasurer.getByLabel('Amount').fill('15');
    await treasurer.getByLabel('Reason').fill('Wrong change given');
    await press(treasurer, 'Record a shortfall');
    await treasurer.getByLabel('Record it anyway').check();
    await send(treasurer, 'Record a shortfall');
    expect(await approveEntries()).toMatch(/Store, January.*Wrong change given/);
    await booked({ 'expense:rent': 1_200, 'expense:shortfall': 15, bank: 8_800, cash: -15, reserve: -6_900 });
    await shows(treasurer, 'money', /Rent and utilities/);
  });

  await step('books rows of a bank list as a fee and as interest, and they are recognised the next time', async () => {
    const bring = async () => {
      await open(treasurer, 'money/bank');
      const buffer = Buffer.from('Date;Text;Amount\n2026-01-02;LEDGER FEE;-3,50\n2026-01-03;CREDIT INTEREST;12,25');
      await treasurer
        .getByLabel(/^Choose a bank statement/)
        .setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer });
      await press(treasurer, /^Preview/);
      await confirmColumns(treasurer);
    };
    await bring();
    await treasurer.getByLabel('Or record as an expense').selectOption('Bank fees');
    await treasurer.getByLabel('Or record as income').selectOption('Interest received');
    await press(treasurer, /^Enter/);
    expect(await approveEntries()).toMatch(/Bank fees/);
    await booked({ 'expense:bank_fees': 3.5, 'revenue:interest': -12.25, bank: 8_808.75 });
    await bring();
    expect(await text(treasurer)).toMatch(/2 recorded already/);
  });

  await step('is proposed the category that the bank’s text had last, and books a row as a refund', async () => {
    await open(treasurer, 'money/bank');
    const buffer = Buffer.from('Date;Text;Amount\n2026-01-04;LEDGER FEE JAN 77;-4,00\n2026-01-04;FEE RETURNED;4,00');
    await treasurer
      .getByLabel(/^Choose a bank statement/)
      .setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer });
    await press(treasurer, /^Preview/);
    await confirmColumns(treasurer);
    await treasurer.getByLabel('Or record as income').selectOption('Refund: Bank fees');
    await press(treasurer, /^Enter/);
    expect(await approveEntries()).toMatch(/(?=.*Refund, received by bank)(?=.*LEDGER FEE JAN 77)/);
    await booked({ 'expense:bank_fees': 3.5, bank: 8_808.75 });
  });

  const record = async (category: string, fields: Record<string, string>, tick?: string) => {
    await open(treasurer, 'money/entry');
    await treasurer.getByLabel('Category').selectOption(category);
    if (tick) await treasurer.getByRole('checkbox', { name: tick }).check();
    await send(treasurer, 'Record income or an expense', fields);
  };

  await step('adds a category, records an unpaid bill of last year in it, and pays the bill', async () => {
    await open(treasurer, 'money/categories');
    await treasurer.getByLabel('Expense', { exact: true }).check();
    await send(treasurer, 'Add category', { Name: 'Insurance' });
    const bill = { Amount: '300', Date: '2025-12-20', 'What it was for': 'Fire policy', 'Voucher number': 'V-7' };
    await record('Expense: Insurance', bill, 'Not paid yet');
    expect(await approveEntries()).toMatch(/Unpaid bill.*Category: Insurance/);
    await shows(treasurer, 'tasks', /Pay a cost of .*300\.00/);
    await shows(treasurer, 'money/pay', /Insurance Fire policy.*300\.00/);
    await treasurer.getByRole('link', { name: 'Insurance' }).click();
    await send(treasurer, 'Record payment');
    await approveEntries();
    await booked({ bank: 8_508.75, 'party:association': 0 });
  });

  await step('records a refund of the rent', async () => {
    const refund = { Amount: '200', 'What it was for': 'Water damage', 'Voucher number': 'V-8' };
    await record('Expense: Rent and utilities', refund, 'It is a refund');
    expect(await approveEntries()).toMatch(/Refund, received by bank/);
    await booked({ 'expense:rent': 1_000, bank: 8_708.75 });
    await shows(treasurer, 'money/payments?show=in', /Refund received.*\+200\.00/);
  });

  await step('renames and hides a category, whose entries stay', async () => {
    await open(treasurer, 'money/categories');
    await choose(treasurer, 'Edit', treasurer.getByRole('row').filter({ hasText: 'Insurance' }));
    const category = treasurer.getByRole('main');
    await category.getByLabel('Name').fill('Fire cover');
    await category.getByLabel('Hide it').check();
    await category.getByRole('button').click();
    await open(treasurer, 'money/entry');
    expect(await treasurer.getByLabel('Category').innerText()).not.toMatch(/Fire cover|Insurance/);
    await shows(treasurer, 'money/statement', /Fire cover [^\d]*(0\.00 )?300\.00/);
    await shows(treasurer, 'money/journal?from=2025-12-01', /5490 Fire cover/);
    await shows(treasurer, 'money', /Payment sent Fire policy/);
  });

  await step('is warned of a levy beside the dues, and charges it to all members', async () => {
    await open(treasurer, 'money/charge');
    await treasurer.getByLabel('Charge: they owe it').check();
    await treasurer.getByLabel('Title').fill('Roof');
    await treasurer.getByLabel('Amount for each member').fill('50');
    await treasurer.getByLabel('All members').check();
    await press(treasurer, 'Send for approval');
    expect(await text(treasurer)).toContain('have “Dues 2026” for this period already');
    await treasurer.getByLabel('Yes, this is in addition').check();
    await send(treasurer, 'Send for approval');
    await openTask(coordinator, 'Charge these members?');
    expect(await text(coordinator)).toMatch(/already have for this period\s*Dues 2026/);
    await press(coordinator, /^Approve/);
    await booked({ 'revenue:dues': -300 });
    await shows(member, 'money', /Roof.*50\.00/);
  });

  await step('credits a member a part of its dues', async () => {
    await open(treasurer, 'money/charge');
    await treasurer.getByLabel('Credit: they get it').check();
    await treasurer.getByLabel('Presser 0').check();
    await send(treasurer, 'Send for approval', { Title: 'Half a year back', 'Amount for each member': '100' });
    await approve('Credit these members?');
    await booked({ 'revenue:dues': -200 });
  });

  await step('is offered the full rate for next year after a latecomer paid half', async () => {
    const year = { periodStartsAt: '2025-12-31T21:00:00Z', periodEndsAt: '2026-12-31T21:00:00Z' };
    const run = { title: 'Dues 2026', ...year, dueAt: year.periodEndsAt, rates: [{ amount: birr(100) }] };
    const repeated = { ...run, idempotencyKey: 'latecomer' };
    await by.treasurer.does('proposeDues', repeated);
    await by.treasurer.does('proposeDues', repeated);
    await approve('Charge these dues?');
    await booked({ 'revenue:dues': -300 });
    await open(treasurer, 'money/charge-dues');
    await press(treasurer, 'Preview');
    expect(await text(treasurer)).toMatch(/2 of 2 members will be charged\s*(ETB\s*)?400\.00/);
    await send(treasurer, 'Send for approval');
    await approve('Charge these dues?');
    await booked({ 'revenue:dues': -700 });
  });

  await step('is asked to take back next year’s dues of a member that leaves, and not this year’s', async () => {
    await by.coordinator.does('endMembership', { enterpriseId: members[1]!.enterpriseId, reason: 'Moved away.' });
    for (const { id } of (await by.treasurer.ask('{ proposals { id } }')).proposals)
      await by.treasurer.does('decide', { decisions: [{ proposalId: id, verdict: 'FOR' }] });
    await openTask(treasurer, 'Take back “Dues 2027” of Presser 1');
    await send(treasurer, 'Withdraw');
    await approve('Approve a change to dues');
    await booked({ 'revenue:dues': -500 });
    await open(treasurer, 'tasks');
    expect(await text(treasurer)).not.toContain('Take back');
  });
});
