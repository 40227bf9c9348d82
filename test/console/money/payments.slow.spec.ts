import { cheeseDelivered } from '../../support/scenes/cheese';
import { caughtUp } from '../../support/harness/caught-up';
import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';
import { choose, openTask, paper, send, signIn, type Page } from '../driver';

test('A treasurer records, writes off, reverses and corrects payments of two bills and a supplier’s invoice', async () => {
  const open = (page: Page, path: string) => page.goto(`${server.url}/village/${path}`);
  const row = (page: Page, hasText: string) => page.getByRole('row').filter({ hasText });
  const words = async (page: Page, hasText: string) => (await row(page, hasText).innerText()).replaceAll(/\s+/g, ' ');
  const openBill = async (list: string, name: string) => {
    await open(treasurer, `money/${list}`);
    await treasurer.getByRole('link', { name }).click();
  };
  /** @param ticked for each entry, whether it is ticked beforehand */
  const approve = async (ticked = [true]) => {
    await open(coordinator, 'money/confirm');
    const boxes = await coordinator.getByRole('checkbox').all();
    expect(await Promise.all(boxes.map((box) => box.isChecked()))).toEqual(ticked);
    for (const box of boxes) await box.check();
    await send(coordinator, 'Approve selected');
  };
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { by, supplierId, members } = village;
  const purchaseId = await cheeseDelivered(server, village);
  const lines = [{ kind: 'GOODS', amount: birr(100) }];
  await by.treasurer.does('recordInvoice', { purchaseId, supplierId, number: 'D-1', lines, evidence });
  await moveClock(server, '2026-06-10T08:00:00Z');
  const signInAll = () => signIn(server, village, [by.treasurer, by.coordinator, members[0]!.by]);
  let [treasurer, coordinator, member] = await signInAll();
  await eventually(
    () => open(treasurer, 'money/receive').then(() => row(treasurer, 'Presser').count()),
    (count) => count === 2,
  );

  await step('pays a part of the invoice, and the approver sees all that takes effect', async () => {
    await openBill('pay', 'Seed Union');
    expect(await treasurer.getByLabel('Amount').inputValue()).toBe('100');
    await send(treasurer, 'Record payment', { Amount: '60', Reference: 'Cheque 7', 'Paid on': '2026-06-01' });
    await treasurer.getByText('Payment recorded. A second person').waitFor();
    await open(coordinator, 'money/confirm');
    const shown = await words(coordinator, 'Seed Union');
    for (const part of [/Payment sent/, /Cheque 7/, /1 June/, /bank/i, /−60\.00/]) expect(shown).toMatch(part);
    await approve();
    await open(treasurer, 'money/pay');
    expect(await words(treasurer, 'Seed Union')).toMatch(/100\.00 60\.00 40\.00/);
  });

  await step('finds a member’s bill by name, and is warned of a payment above what is owed', async () => {
    await open(treasurer, 'money/receive?q=presser+0');
    expect(await row(treasurer, 'Presser').count()).toBe(1);
    await treasurer.getByRole('link', { name: 'Record payment' }).click();
    await treasurer.getByLabel('Amount').fill('497.20');
    await treasurer.getByLabel('Paid on').fill('2026-06-10');
    await treasurer.getByRole('button', { name: 'Record payment' }).click();
    expect(await treasurer.getByRole('alert').innerText()).toContain('447.20 ETB more than Presser 0 owes');
    // It is entered late, so only a receipt keeps its date in the member's record.
    await treasurer.getByLabel('Receipt or bank slip').setInputFiles(paper);
    await send(treasurer, 'Record payment', { Amount: '49.72', 'Paid on': '2026-05-02' });
    await open(coordinator, 'money/confirm');
    await coordinator.getByText('Owes 50.00').waitFor();
    await approve();
  });

  await step('prints statements with the balance brought forward, also for an empty period', async () => {
    const statement = `print/statement/${village.members[0]!.enterpriseId}`;
    await open(member, `${statement}?from=2026-05-01`);
    expect(await words(member, 'brought forward')).toMatch(/^1 May Balance brought forward 50\.00$/);
    expect(await words(member, 'You paid')).toMatch(/^2 May .*recorded 10 Jun -49\.72 0\.28$/);
    await open(member, `${statement}?from=2026-06-01`);
    expect(await words(member, 'brought forward')).toMatch(/^1 Jun Balance brought forward 0\.28$/);
    await member.getByText('Presser 0 owes 0.28 ETB').waitFor();
  });

  await step('finds the member’s invoice from its bill, and so does the member', async () => {
    await openBill('receive', 'Presser 0');
    await open(member, 'money');
    for (const page of [treasurer, member]) {
      await page.getByRole('link', { name: 'Invoices', exact: true }).click();
      expect(await row(page, 'Invoice ').count()).toBe(1);
    }
  });

  await step('writes off the rest, also for a member that left', async () => {
    const { enterpriseId } = village.members[1]!;
    await village.by.coordinator.doesApproved('endMembership', { enterpriseId, reason: 'Moved away.' });
    await openBill('receive', 'Presser 0');
    await send(treasurer, 'Write off 0.28 ETB', { Reason: 'Too small to collect' });
    await openBill('receive', 'Presser 1');
    await send(treasurer, 'Write off 50.00 ETB', { Reason: 'Moved away', 'Date in the books': '2026-05-31' });
    await approve([false, false]);
    await open(treasurer, 'money/receive');
    await treasurer.getByRole('heading', { name: 'Nothing to receive' }).waitFor();
    await open(treasurer, 'money/payments');
    expect(await words(treasurer, 'Moved away')).toMatch(/31 May 50\.00/);
  });

  await step('reverses a write-off on an earlier day, and the bill is open again', async () => {
    await open(treasurer, 'money/payments');
    await row(treasurer, 'Moved away').getByRole('link').first().click();
    await choose(treasurer, 'Withdraw this entry');
    await treasurer.getByLabel('Something changed').check();
    await send(treasurer, 'Withdraw this entry', { Reason: 'Came back', 'Day, if it was no mistake': '2026-06-03' });
    await approve([false]);
    await open(treasurer, 'money/payments');
    expect(await words(treasurer, 'Came back')).toMatch(/3 Jun 50\.00/);
    await open(treasurer, 'money/receive');
    expect(await words(treasurer, 'Presser 1')).toMatch(/days overdue 50\.00 0\.00 50\.00/);
  });

  await step('records a transfer with its day, and keeps what was typed if the day is in the future', async () => {
    await open(treasurer, 'money/transfer');
    await treasurer.locator('[name=from]').selectOption('CASH');
    await treasurer.locator('[name=to]').selectOption('BANK');
    const typed = { Amount: '20', Reason: 'Slip 5521', 'Date in the books': '2027-01-01' };
    for (const [label, value] of Object.entries(typed)) await treasurer.getByLabel(label).fill(value);
    await treasurer.getByRole('button', { name: 'Record a transfer' }).click();
    await treasurer.getByRole('alert').waitFor();
    await treasurer.getByLabel('Record it anyway').check();
    await send(treasurer, 'Record a transfer', { 'Date in the books': '2026-06-05' });
    expect(await words(treasurer, 'Slip 5521')).toMatch(/5 Jun 20\.00 Waiting for approval/);
  });

  const alertAfter = async (button: string) => {
    await treasurer.getByRole('button', { name: button, exact: true }).click();
    return treasurer.getByRole('alert').innerText();
  };
  const typeRent = async (amount: string) => {
    await open(treasurer, 'money/expense');
    await treasurer.getByLabel('Category').selectOption('expense:rent');
    await treasurer.locator('[name=reason]').fill('Store');
    await treasurer.locator('[name=reference]').fill('V-7');
    await treasurer.getByLabel('Amount').fill(amount);
  };

  await step('is asked about an expense that repeats another, and the approver is warned of both faults', async () => {
    await typeRent('1000');
    await send(treasurer, 'Record an expense');
    await typeRent('1000');
    expect(await alertAfter('Record an expense')).toMatch(/may be recorded already: Expense, 1,000\.00 ETB.*V-7/);
    await treasurer.getByLabel('Yes, this is a separate entry').check();
    await send(treasurer, 'Record an expense');
    await open(coordinator, 'money/confirm');
    expect(await words(coordinator, 'Slip 5521')).toContain('20.00 ETB below zero');
    expect(await row(coordinator, 'May be recorded already').count()).toBe(1);
    await send(coordinator, 'Approve selected');
    expect([await row(coordinator, 'V-7').count(), await row(coordinator, 'Slip 5521').count()]).toEqual([1, 1]);
  });

  await step('corrects an expense in the next year with one approval, and it counts in its own year', async () => {
    await moveClock(server, '2027-01-04T08:00:00Z');
    [treasurer, coordinator, member] = await signInAll();
    await open(treasurer, 'money/payments');
    await choose(treasurer, 'Correct', row(treasurer, 'V-7'));
    await send(treasurer, 'Save the correction', { Amount: '100' });
    await open(coordinator, 'money/confirm');
    await row(coordinator, 'Takes back: Expense, 1,000.00').getByRole('checkbox').check();
    await send(coordinator, 'Approve selected');
    const query = '{ trialBalance(periodEndsAt: "2026-12-01T00:00:00Z") { account balance { amount } } }';
    await caughtUp(server);
    expect((await by.treasurer.ask(query)).trialBalance).toContainEqual({
      account: 'expense:rent',
      balance: { amount: '100.00' },
    });
  });

  await step('finds what was typed on the bank’s list, and records cash that was taken out as a transfer', async () => {
    const list =
      'Date;Text;Amount\n2026-05-04;PRESSER 0;49.72\n2026-06-08;DEPOSIT;20.00\n2026-06-12;LANDLORD;-100.00\n2026-06-13;ATM;-30.00';
    const read = async () => {
      const { bankRows } = await by.treasurer.ask('query ($list: String) { bankRows(text: $list) { certainty } }', {
        list,
      });
      return bankRows.map(({ certainty }: { certainty: string }) => certainty);
    };
    expect(await read()).toEqual(['ENTERED', 'ENTERED', 'ENTERED', 'UNKNOWN']);
    const taken = { party: { kind: 'BOOK', id: 'association' }, direction: 'OUT', amount: birr(30), reference: 'ATM' };
    const payments = [{ ...taken, paidAt: '2026-06-13T08:00:00Z', transferWith: 'CASH' }];
    await by.treasurer.does('enterPayments', { payments, bankList: list });
    await open(coordinator, 'money/confirm');
    expect(await words(coordinator, 'ATM')).toContain('−30.00 in the bank, +30.00 in cash');
    expect(await read()).toEqual(Array(4).fill('ENTERED'));
  });

  await step('has a task to close the year, which needs a note while entries wait', async () => {
    await openTask(treasurer, 'The year has ended');
    await treasurer.getByLabel('Cash counted').fill('0');
    await treasurer.getByLabel('I compared the statements').check();
    expect(await alertAfter('Close 2026')).toContain('still wait for approval');
    await send(treasurer, 'Close 2026', { Note: 'We cannot find the slips.' });
    await open(coordinator, 'money/close-year');
    expect(await coordinator.locator('main').innerText()).toMatch(/Bank balance compared\s+yes/);
  });

  await step('adds a supplier, is asked about its bill a second time or as an expense, and corrects it', async () => {
    await open(treasurer, 'people/suppliers');
    await treasurer.locator('form [name=name]').last().fill('Landlord');
    await treasurer.locator('form:has([value=registerSupplier]) button').click();
    const typeBill = async () => {
      await typeRent('700');
      await treasurer.locator('[name=isUnpaid]').check();
      await treasurer.locator('[name=supplierId]').selectOption({ label: 'Landlord' });
    };
    await typeBill();
    await send(treasurer, 'Record an expense');
    await typeBill();
    expect(await alertAfter('Record an expense')).toMatch(/may be recorded already: .*700\.00/);
    const approveRow = async (words: string) => {
      await open(coordinator, 'money/confirm');
      for (const box of await coordinator.getByRole('checkbox').all()) await box.uncheck();
      await row(coordinator, words).getByRole('checkbox').check();
      await send(coordinator, 'Approve selected');
    };
    await approveRow('Landlord');
    await typeRent('700');
    await treasurer.locator('[name=reference]').fill('V-8');
    await treasurer.locator('[name="paidAt.start"]').fill('2027-01-02');
    expect(await alertAfter('Record an expense')).toMatch(/may be recorded already: .*700\.00/);
    await openBill('pay', 'Landlord');
    await choose(treasurer, 'Correct');
    await treasurer.locator('[name="amount.amount"]').fill('70');
    await send(treasurer, 'Save the correction');
    await approveRow('Landlord');
    await open(treasurer, 'money/pay');
    expect(await words(treasurer, 'Landlord')).toMatch(/Due .* 70\.00 0\.00 70\.00/);
  });

  await step('warns the approver if a reversal takes the cash below zero', async () => {
    const gift = { category: 'DONATIONS', amount: birr(900), through: 'CASH', paidAt: '2027-01-03T08:00:00Z' };
    const entered = await by.treasurer.does(
      'enterIncome',
      { ...gift, reason: 'Gift', evidence },
      `itemId ${proposals}`,
    );
    await by.coordinator.does('decide', verdict(entered));
    await by.treasurer.does('enterExpense', { ...gift, category: 'TRAVEL', reason: 'Trip', evidence });
    await by.treasurer.does('reverseItem', { itemId: entered.itemId, reason: 'Promised only' });
    await open(coordinator, 'money/confirm');
    expect(await words(coordinator, 'Promised only')).toContain('890.00 ETB below zero');
  });

  await step('has money pages that answer 403 to a member', async () => {
    for (const path of ['money/receive', 'money/transfer']) expect((await open(member, path))!.status()).toBe(403);
  });
});
