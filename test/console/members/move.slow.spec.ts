import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flour } from '../../support/scenes/flour';
import { birr, evidence, found, giveRole, type Village } from '../../support/scenes/village';
import { signIn } from '../driver';
import { approveAll, importList, readDebts, readFigures, takeLists } from './move';

const officers = ['coordinator', 'treasurer'] as const;
const weavers = { name: 'Weavers', sector: 'Cloth', territory: 'Dorze', stage: 'PRE_CLUSTER' };
const hana = { person: 'Hana', phones: ['+251911223344', '+251911223355'], email: 'hana@example.org' };

async function readPeople(officer: Client) {
  const { enterprises } = await officer.ask(`{ enterprises(first: 9) { nodes { memberNumber
    mandates { person { name phone otherPhones email sex yearOfBirth } } } } }`);
  return (enterprises.nodes as { memberNumber: string }[]).find(({ memberNumber }) => memberNumber === '007');
}

async function findId(officer: Client, memberNumber: string): Promise<string> {
  const { enterprises } = await officer.ask('{ enterprises(first: 9) { nodes { id memberNumber } } }');
  return enterprises.nodes.find((member: { memberNumber: string }) => member.memberNumber === memberNumber).id;
}

async function enterMembers(server: SpawnedServer, village: Village): Promise<string[]> {
  const { coordinator } = village.by;
  const { clusterId } = await coordinator.does('createCluster', weavers, 'clusterId');
  const members = [
    { name: '=Loom; "A", B', memberNumber: '007', village: "'90s Town", sex: 'FEMALE', yearOfBirth: '1985', ...hana },
    { name: 'Total Repairs', memberNumber: '8' },
    { name: 'Total Repairs', memberNumber: '9' },
    { name: 'Gone', memberNumber: '10' },
  ];
  await coordinator.does('registerEnterprises', { members, clusterId, evidence });
  await approveAll(server, village);
  return Promise.all(members.map(({ memberNumber }) => findId(coordinator, memberNumber)));
}

/** Presser 1 owes 40, is owed 15, and repays 5. */
async function payForEachOther({ by, members }: Village): Promise<void> {
  for (const [payer, debtor, amount, repaid] of [
    [members[1]!, members[0]!, 15, 0],
    [members[0]!, members[1]!, 40, 5],
  ] as const) {
    const [paidBy, rows] = [payer, debtor].map(({ enterpriseId }) => [{ enterpriseId, amount: birr(amount) }]);
    const boxes = {
      kind: 'PURCHASE',
      title: `${amount} boxes`,
      happenedAt: '2025-12-01T09:00:00Z',
      settlement: 'OUTSIDE',
    };
    const entered = await by.coordinator.does('recordJointAction', { ...boxes, paidBy, rows }, `recordId ${proposals}`);
    await by.treasurer.does('decide', verdict(entered));
    const { recordId } = entered;
    await debtor.by.does('confirmRecordedAction', { recordId, enterpriseId: debtor.enterpriseId });
    const repayments = [{ debtorId: debtor.enterpriseId, total: birr(repaid) }];
    await payer.by.does('markRepaid', { recordId, enterpriseId: payer.enterpriseId, repayments });
  }
}

async function act(village: Village, [loom, repairs, namesake, gone]: string[]): Promise<void> {
  const { coordinator } = village.by;
  const record = (changes: object) => coordinator.doesApproved('recordJointAction', flour(village, changes));
  const byAmounts = { amount: undefined, costs: undefined, priceAlone: undefined, unit: undefined };
  const row = (enterpriseId: unknown, amount: string, alone?: string) => ({
    enterpriseId,
    amount: birr(amount),
    alone: alone && birr(alone),
  });
  await record({ settlement: 'BILLED', tax: birr('76.50') });
  const withoutPapers = { ...byAmounts, evidence: undefined, comparisonEvidence: undefined, comparedAt: undefined };
  const estimate = (changes: object) => record({ ...withoutPapers, isEstimate: true, ...changes });
  await estimate({
    reference: 'A-2',
    rows: [row(repairs, '10', '7.01'), row(namesake, '20')],
    paidBy: [row(loom, '30')],
  });
  await payForEachOther(village);
  // In Addis Ababa, this is the first day of 2026.
  await estimate({
    kind: 'SALE',
    title: '@Cloth',
    happenedAt: '2025-12-31T22:00:00Z',
    rows: [row(loom, '90', '70'), row(gone, '9', '8')],
  });
  await estimate({ kind: 'MACHINE', title: 'Van', happenedAt: '2021-01-20T09:00:00Z', rows: [row(loom, '5', '9')] });
  const lines = [
    { kind: 'PAYABLE', party: { kind: 'MEMBER', id: namesake }, amount: birr('12.34') },
    { kind: 'CASH', amount: birr(50) },
    { kind: 'BANK', amount: birr(-20) },
    { kind: 'TAX', amount: birr(-7) },
  ];
  await coordinator.doesApproved('proposeOpeningList', { datedAt: '2024-12-31T09:00:00Z', lines });
  for (const enterpriseId of [village.members[1]!.enterpriseId, gone])
    await coordinator.doesApproved('endMembership', { enterpriseId, reason: 'Closed.' });
  await coordinator.does('eraseEntry', { id: gone, reason: 'NO_LONGER_NEEDED' });
}

test('An association starts anew from its archive, with the same members, balances and savings', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const old = await found(server, 'village', 2, officers);
  await act(old, await enterMembers(server, old));
  await moveClock(server, '2026-02-01T09:00:00Z');
  await old.by.coordinator.doesApproved('allowArchive', {});
  await caughtUp(server);
  const lists = await takeLists(server, 'village', 'coordinator@village', old.by.coordinator);

  await step('the archive says what no list carries, and shows an auditor no contacts', async () => {
    expect(lists['not-imported.csv']).toMatch(/Type into the opening list,.*cash,,,,50.00/);
    expect(lists['not-imported.csv']).toMatch(/Type into the opening list,.*bank,,,,-20.00/);
    expect(lists['not-imported.csv']).toMatch(/Type into the opening list,.*tax,,,,-7.00/);
    expect(lists['not-imported.csv']).toMatch(/Saving outside the last five years,Van,"'=Loom.*,007,2021-01-20,4.00/);
    const auditor = await giveRole(server, old, 'auditor', {
      role: 'AUDITOR',
      scope: { purpose: 'Leaving' },
      end: '2026-03-01T00:00:00Z',
    });
    const { 'members-2.csv': members } = await takeLists(server, 'village', 'auditor', auditor);
    expect(members).toContain("''90s Town,Weavers,Hana,,,,\r\n");
  });

  const anew = await found(server, 'anew', 0, officers);
  const [page] = await signIn(server, anew, [anew.by.coordinator]);
  const sendOpeningList = (balances: Record<string, string>) =>
    importList(page, `${server.url}/anew/money/opening`, lists['opening-balances.csv']!, async (isPreview) => {
      if (isPreview) return;
      await page.getByLabel('Balances at the end of').fill('2026-01-31');
      for (const [kind, amount] of Object.entries(balances))
        await page.locator(`[name="opening.${kind}"]`).fill(amount);
    });

  await step('the pages import the lists without a question', async () => {
    const { coordinator } = anew.by;
    await coordinator.does('createCluster', weavers);
    const send = async (path: string, name: string, fill?: (isPreview: boolean) => unknown) =>
      expect(await importList(page, `${server.url}/anew/${path}`, lists[`${name}.csv`]!, fill)).toEqual([]);
    await send('members/import', 'members-1');
    await send('members/import', 'former-members-1');
    const chooseWeavers = (isPreview: boolean) =>
      isPreview && page.locator('select[name=clusterId]').selectOption('Weavers');
    await send('members/import', 'members-2', chooseWeavers);
    await send('members/import', 'former-members-2', chooseWeavers);
    expect(await sendOpeningList({ CASH: '50.00', BANK: '-20.00', TAX: '-7.00' })).toEqual([]);
    await send('recorded/import', 'past-actions');
    // Home takes the years of the waiting records from these days.
    const readWaiting = async () => {
      await caughtUp(server);
      return coordinator.ask('{ waitingResults { actions firstHappenedAt lastHappenedAt } }');
    };
    const waitingWithoutDebts = await readWaiting();
    await send('recorded/import', 'debts-between-members', async (isPreview) => {
      if (isPreview) expect(await page.getByRole('main').innerText()).not.toContain('approves the list');
    });
    expect(await readWaiting()).toEqual(waitingWithoutDebts);
    await approveAll(server, anew);
    for (const number of [/M-\d/.exec(lists['former-members-1.csv']!)![0], '10'])
      await coordinator.doesApproved('endMembership', {
        enterpriseId: await findId(coordinator, number),
        reason: 'Left.',
      });
  });

  await step('both have the same figures', async () => {
    const figures = await readFigures(anew.by.coordinator, [2025, 2026]);
    expect(figures).toEqual(await readFigures(old.by.coordinator, [2025, 2026]));
    expect(figures).toMatchObject([
      { name: '=Loom; "A", B', owes: 0, saved: { 2026: 2000 } },
      { name: 'Erased member', owes: 0, saved: { 2026: 100 } },
      { name: 'Presser 0', owes: 35190, saved: { 2025: 2400 } },
      { name: 'Presser 1', owes: 23460, saved: { 2025: 1600 }, membership: 'FORMER' },
      { name: 'Total Repairs', owes: -1234, saved: undefined },
      { name: 'Total Repairs', owes: 0, saved: { 2025: -299 } },
    ]);
    expect(await readPeople(anew.by.coordinator)).toEqual(await readPeople(old.by.coordinator));
    const { trialBalance } = await anew.by.coordinator.ask('{ trialBalance { account balance { amount } } }');
    expect(trialBalance).toContainEqual({ account: `party:${anew.supplierId}`, balance: { amount: '-586.50' } });
    expect(trialBalance).toContainEqual({ account: 'bank', balance: { amount: '-20.00' } });
    expect(trialBalance).toContainEqual({ account: 'tax', balance: { amount: '7.00' } });
  });

  await step('members owe each other the same, and no action counts twice', async () => {
    const results = `{ results(periodStartsAt: "2025-01-01", periodEndsAt: "2026-12-31") {
      total { actions } byAction { actions } } }`;
    expect(await anew.by.coordinator.ask(results)).toEqual(await old.by.coordinator.ask(results));
    for (const { by } of [old, anew])
      expect(await readDebts(by.coordinator)).toEqual([
        'Presser 1 owes Presser 0 2000',
        'Total Repairs owes =Loom; "A", B 1000',
        'Total Repairs owes =Loom; "A", B 2000',
      ]);
    await page.goto(`${server.url}/anew/recorded`);
    await page
      .getByRole('link', { name: /Unconfirmed debts/ })
      .first()
      .click();
    const shown = await page.getByRole('main').innerText();
    expect(shown).toContain('Only debts, which count in no result');
    expect(shown).not.toMatch(/participation counts|Purchase/);
    const text = lists['debts-between-members.csv'];
    expect(await anew.by.coordinator.does('importPastActions', { text }, proposals)).toMatchObject({ proposals: [] });
  });

  await step('a carried debt stays a debt when it is upheld or corrected on its page', async () => {
    const { coordinator } = anew.by;
    const [recordId] = /recorded_\w+/.exec(page.url())!;
    const follow = async (name: string) => {
      await caughtUp(server);
      await page.goto(`${server.url}/anew/recorded/${recordId}`);
      await page.getByRole('link', { name }).first().click();
    };
    const sendAndApprove = async () => {
      await page.getByRole('button', { name: 'Send for approval' }).click();
      expect(await page.getByRole('alert').allTextContents()).toEqual([]);
      await approveAll(server, anew);
      const record = `{ recordedAction(id: "${recordId}") { isDebtOnly reference parts { answer } } }`;
      return (await coordinator.ask(record)).recordedAction;
    };
    const object = async (memberNumber: string) => {
      const enterpriseId = await findId(coordinator, memberNumber);
      await coordinator.does('objectToRecordedAction', { recordId, enterpriseId, reason: 'Too much.', evidence });
    };
    await object('8');
    await follow('Uphold the record');
    const parts = expect.arrayContaining([{ answer: 'UPHELD' }]);
    expect(await sendAndApprove()).toMatchObject({ isDebtOnly: true, parts });
    await object('9');
    await follow('Correct the record');
    await page.locator('[name=reference]').fill('B-7');
    expect(await sendAndApprove()).toMatchObject({ isDebtOnly: true, reference: 'B-7' });
  });

  await step('a repeated opening list is refused with the row of its file, or with its field', async () => {
    expect(await sendOpeningList({})).toEqual([expect.stringMatching(/Row 2: This is in an earlier opening list/)]);
    expect(await sendOpeningList({ CASH: '50' })).toEqual([expect.stringMatching(/Cash: This is in an earlier/)]);
  });
});
