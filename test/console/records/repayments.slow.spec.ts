import { Listener } from '../../api/live/listener';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flour, recordRows } from '../../support/scenes/flour';
import { birr, found, giveRole } from '../../support/scenes/village';
import { choose, send, signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';

test('Members repay the one who paid', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  const member = (index: number) => village.members[index]!;
  const [payer, debtor, officer] = await signIn(server, village, [member(0).by, member(1).by, coordinator]);

  async function record(title: string, payerIndex: number, total: number): Promise<string> {
    const paidBy = [{ enterpriseId: member(payerIndex).enterpriseId, amount: birr(total) }];
    const figures = { amount: birr(total), costs: undefined, rows: recordRows(village, 1, 1, 1) };
    const input = flour(village, { title, paidBy, ...figures, evidence: undefined, comparisonEvidence: undefined });
    const entered = await coordinator.does('recordJointAction', input, `recordId ${proposals}`);
    await treasurer.does('decide', verdict(entered));
    return entered.recordId;
  }
  const confirm = (recordId: string, index: number) =>
    member(index).by.does('confirmRecordedAction', { recordId, enterpriseId: member(index).enterpriseId });
  async function read(page: Page, path: string): Promise<string> {
    await page.goto(`${server.url}/village${path}`);
    return (await page.locator('main').innerText()).replaceAll(/\s+/g, ' ').replaceAll(' ETB', '');
  }
  const boxes = await record('=Boxes', 0, 90);
  const boxesPage = `/recorded/${boxes}`;

  await step('the payer sees only a sum until the others confirm', async () => {
    expect(await read(officer, boxesPage)).toContain('Presser 0 is owed 60.00 once the others confirm.');
    expect(await read(payer, boxesPage)).toContain('You are owed 60.00 once the others confirm.');
    expect(await read(payer, boxesPage)).not.toMatch(/Presser [12]/);
    expect(await read(payer, '/money')).toContain('You are owed 60.00 for these once');
    for (const path of ['', '/money', boxesPage]) {
      const text = await read(debtor, path);
      expect(text).toContain('If you confirm, you owe Presser 0 30.00. Presser 0 then sees');
      expect(text).not.toMatch(/Nothing to (do|pay)|don’t have to answer|Check your share/);
    }
    expect(await read(debtor, '/tasks')).toContain('Check your share');
    expect(await read(payer, '/tasks')).not.toContain('Check your share');
    await confirm(boxes, 1);
    await confirm(boxes, 2);
    expect(await read(debtor, '')).toContain('You owe other members 30.00.');
    expect(await read(debtor, '')).not.toContain('Nothing to do');
  });

  await step('no other member sees a debt', async () => {
    const query = `{ recordedAction(id: "${boxes}") { memberDebts { debtor { name } } }
      enterprise(id: "${member(0).enterpriseId}") { memberBalances { net { amount } } unconfirmedClaims { open { amount } } } }`;
    expect((await member(3).by.ask(query)).recordedAction.memberDebts).toEqual([]);
    expect(await member(1).by.ask(query)).toEqual({
      recordedAction: { memberDebts: [{ debtor: { name: 'Presser 1' } }] },
      enterprise: { memberBalances: null, unconfirmedClaims: null },
    });
  });

  await step('one form settles several members and records, and debts in both directions', async () => {
    await confirm(await record('Tape', 1, 36), 0);
    await confirm(await record('Labels', 0, 15), 1);
    expect(await read(debtor, '/money')).toContain('You owe Presser 0 23.00');
    await read(payer, '/money');
    await payer.getByLabel(/Presser 1 paid me\D+23.00/).check();
    await payer.getByLabel(/Presser 2 paid me\D+30.00/).check();
    await send(payer, 'Mark as repaid');
    expect(await read(payer, '/money')).not.toMatch(/owes you|You owe Presser/);
    expect(await read(debtor, boxesPage)).toMatch(/nothing more for this. 18.00 repaid · 12.00 offset/);
    expect(await read(debtor, '/money')).toContain('Settled between members');
    expect(await debtor.locator('main').textContent()).toContain('You repaid 18.00');
  });

  await step('the auditor of one record sees that its debts are settled, but no other record', async () => {
    const permit = { role: 'AUDITOR', scope: { purpose: 'Grant', actions: [boxes] }, end: '2026-12-01T00:00:00Z' };
    const auditor = await giveRole(server, village, 'auditor', permit);
    const { recordedAction } = await auditor.ask(`{ recordedAction(id: "${boxes}") { memberDebts {
      open { amount } creditor { memberBalances { net { amount } } unconfirmedClaims { open { amount } } } } } }`);
    const debt = { open: { amount: '0.00' }, creditor: { memberBalances: null, unconfirmedClaims: null } };
    expect(recordedAction.memberDebts).toEqual([debt, debt]);
  });

  await step('a coordinator marks the repayment of a member that never confirms', async () => {
    const page = `/recorded/${await record('String', 0, 6)}`;
    expect(await read(payer, page)).toContain('ask a coordinator');
    await read(officer, page);
    const row = officer.locator('#repayments tr').filter({ hasText: 'Presser 2' });
    await choose(officer, 'Enter the amount repaid', row);
    await send(officer, 'Enter the amount repaid');
    expect(await read(payer, page)).toContain('You are owed 2.00 once');
    await read(debtor, '/money');
    await send(debtor, 'Object', { 'What is wrong?': 'We took none.' });
  });

  await step('the payer undoes a mark, and an officer enters a part payment from paper', async () => {
    await read(payer, boxesPage);
    await choose(payer, 'Undo the repayment', payer.locator('#repayments tr').filter({ hasText: 'Presser 2' }));
    await send(payer, 'Undo the repayment');
    expect(await read(officer, boxesPage)).toMatch(/marked as repaid on .*, undone on /);
    await choose(
      officer,
      'Enter the amount repaid',
      officer.locator('#repayments tr').filter({ hasText: 'Presser 2' }),
    );
    await send(officer, 'Enter the amount repaid', { 'Total repaid': '10' });
    expect(await read(payer, '/money')).toContain('Presser 2 owes you 20.00.');
  });

  await step('the approver of a withdrawal sees what will be owed back', async () => {
    const entered = await treasurer.does('withdrawRecordedAction', { recordId: boxes, reason: 'Returned.' }, proposals);
    expect(await read(officer, boxesPage)).toMatch(/Owed back after.*Presser 1 Presser 0 18.00 18.00/);
    await coordinator.does('decide', verdict(entered));
    expect(await read(payer, boxesPage)).toContain('ask a coordinator');
    expect(await payer.locator('body').textContent()).not.toContain('Undo the repayment');
    await read(debtor, '/money');
    await debtor.getByLabel(/Presser 0 paid me\D+30.00/).check();
    await send(debtor, 'Mark as repaid');
    expect(await read(payer, '')).toContain('You owe other members 10.00.');
  });

  await step('a payer without a row follows its claim live, and can tick after it has left', async () => {
    const { by, enterpriseId } = member(3);
    const listener = new Listener(server.url, await server.token('delegate3@village'), 'village');
    afterTest(() => listener.close());
    const heard = listener.subscribe(
      `subscription { enterpriseChanged(id: "${enterpriseId}") { memberBalances { net { amount } } } }`,
    );
    const recordId = await record('Van', 3, 21);
    await confirm(recordId, 1);
    await heard.message(({ memberBalances }) => memberBalances[0]?.net.amount === '7.00');
    await coordinator.doesApproved('endMembership', { enterpriseId, reason: 'Closed.' });
    const repayments = [{ debtorId: member(1).enterpriseId, total: birr(2) }];
    const marked = await by.does(
      'markRepaid',
      { recordId, enterpriseId, repayments },
      'recordedAction { memberDebts { open { amount } } }',
    );
    expect(marked.recordedAction.memberDebts[0].open.amount).toBe('5.00');
  });

  await step('officers download all shares and payers', async () => {
    await caughtUp(server);
    const file = await (
      await (officer as HttpPage).fetch(new URL(`${server.url}/village/recorded?download=csv`))
    ).text();
    expect(file).toMatch(/'=Boxes,.*Withdrawn,Members repay the payer,Presser 0,1,kg,30.00,0.00,30.00,90.00,1.10,ETB/);
    expect(file).toMatch(/Van,.*Presser 3,,,,,,21.00,,ETB/);
  });

  await step('nothing is owed to an erased member', async () => {
    expect(await read(debtor, '')).toContain('You owe other members 5.00.');
    await coordinator.doesApproved('eraseEntry', {
      id: member(3).enterpriseId,
      reason: 'NO_LONGER_NEEDED',
      waivesDebts: true,
    });
    expect(await read(debtor, '')).not.toContain('You owe other members');
  });

  await step('the debtor of a split sees where to pay, and is asked only for a rise', async () => {
    await coordinator.doesApproved('changeRules', { membersMayStart: true });
    const { by, enterpriseId } = member(0);
    const split = { enterpriseId, title: 'Ice', paid: birr(8), payTo: '<b>0911', rows: recordRows(village, 1, 1) };
    const { recordId } = await by.does('splitExpense', split, 'recordId');
    await caughtUp(server);
    const { recordedAction } = await treasurer.ask(`{ recordedAction(id: "${recordId}") { ${proposals} } }`);
    await treasurer.does('decide', verdict(recordedAction));
    await confirm(recordId, 1);
    for (const path of ['/money', `/recorded/${recordId}`])
      expect(await read(debtor, path)).toMatch(/You owe Presser 0 4\.00.*Account or phone <b>0911/);
    const raised = { ...split, corrects: recordId, paid: birr(15), rows: recordRows(village, 1, 1, 1) };
    await treasurer.does('decide', verdict(await by.does('splitExpense', raised, proposals)));
    expect(await read(debtor, '')).toMatch(/you owe Presser 0 1.00 more.*Confirm 1.00.*You owe other members 4.00/);
    await confirm(recordId, 1);
    const objection = { recordId, enterpriseId: member(1).enterpriseId, reason: 'No.' };
    await member(1).by.does('objectToRecordedAction', objection);
    expect(await read(debtor, '/money')).toContain('You owe Presser 0 5.00');
    await read(payer, `/recorded/${recordId}`);
  });

  await step('the author of a split ticks the cash of a member that never confirms', async () => {
    await payer.getByLabel(/Presser 2 paid me\D+5.00/).check();
    await send(payer, 'Mark as repaid');
    expect(await payer.getByLabel(/Presser 2 paid me/).count()).toBe(0);
  });

  const splitOf = async (author: number, changes: object): Promise<string> => {
    const { by, enterpriseId } = member(author);
    const rows = [0, 2].map((index) => ({ enterpriseId: member(index).enterpriseId }));
    const entered = await by.does('splitExpense', { enterpriseId, rows, ...changes }, `recordId ${proposals}`);
    await treasurer.does('decide', verdict(entered));
    return entered.recordId;
  };

  await step('an unconfirmed rise of an offset debt has no tick', async () => {
    const corrects = await splitOf(0, { title: 'Nails', paid: birr(60) });
    await confirm(corrects, 2);
    await confirm(await splitOf(2, { title: 'Glue', paid: birr(60) }), 0);
    await splitOf(0, { title: 'Nails', paid: birr(70), corrects });
    expect(await read(payer, `/recorded/${corrects}`)).toContain('You are owed 5.00 once');
    expect(await payer.locator('body').textContent()).not.toMatch(/paid me|Enter the amount repaid/);
  });

  await step('officers uphold a debt only if it was confirmed', async () => {
    const rows = recordRows(village, 1, 1, 1);
    const recordId = await splitOf(2, { title: 'Wire', paid: birr(100), tax: birr(13), rows });
    const page = `/recorded/${recordId}`;
    const repayments = [{ debtorId: member(0).enterpriseId, total: birr(30) }];
    await member(2).by.does('markRepaid', { recordId, enterpriseId: member(2).enterpriseId, repayments });
    await confirm(recordId, 1);
    for (const { by, enterpriseId } of [member(0), member(1)])
      await by.does('objectToRecordedAction', { recordId, enterpriseId, reason: 'Not ours.' });
    expect(await read(payer, page)).not.toContain('A debt that you confirmed');
    expect(await read(debtor, page)).toContain('A debt that you confirmed');
    expect(await read(officer, page)).toContain('Answer an objection');
    await officer.getByRole('link', { name: /^Uphold/ }).click();
    await send(officer, 'Send for approval');
    await caughtUp(server);
    await treasurer.does('decide', verdict(await treasurer.ask('{ proposals(first: 1) { id } }')));
    expect(await read(debtor, page)).toMatch(/Wire.*You owe Presser 2 33.3.*upheld the debt/);
    expect(await read(officer, page)).not.toContain('Answer an objection');
  });

  await expectSoundLog(server, 'village');
});
