import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';
import { paper, signIn, type Page } from '../driver';
import { fill, press, rowOf } from './record-form';

test('An officer records that one of three members paid 90 at the till', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const [page, approver, payer, fourth] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    members[0]!.by,
    members[3]!.by,
  ]);
  let recordId = '';

  async function read(reader: Page, path: string): Promise<string> {
    await caughtUp(server);
    await reader.goto(`${server.url}/village/${path}`);
    return (await reader.getByRole('main').innerText()).replaceAll(/\s+/g, ' ');
  }
  async function sendAndApprove(): Promise<string> {
    await press(page, 'Send for approval');
    recordId = /recorded_\w+/.exec(page.url())![0];
    const card = await read(approver, `recorded/${recordId}`);
    await approver.getByRole('button', { name: /^Approve/ }).click();
    return card;
  }
  async function expectRefusal(text: string): Promise<void> {
    await press(page, 'Send for approval');
    expect(await page.getByRole('alert').innerText()).toContain(text);
  }

  await step('takes two forms, and the payer is owed 60', async () => {
    await read(page, 'recorded/new');
    await fill(page, { 'What did': 'Boxes', Supplier: 'Market', 'Bought on': '2025-12-14', 'Paid by': 'presser 0' });
    await page.getByText('Tax and more').click();
    await fill(page, { 'Cost of goods': '75', 'Tax on the': '15' });
    for (const index of [0, 1, 2]) await fill(rowOf(page, `Presser ${index}`), { Quantity: '1' });
    await page.getByLabel('Invoice or receipt').setInputFiles(paper);
    await page.getByLabel('Bill members').check();
    expect(await sendAndApprove()).toMatch(/The association bears the loss.*Paid by.*Presser 0\D+90.00/);
    expect(await read(payer, `recorded/${recordId}`)).toMatch(/You paid for the group\D+90.00.*You are owed.*60.00/);
    expect(await read(payer, 'money')).toContain('Paid for the group');
    expect(await read(approver, `print/statement/${members[0]!.enterpriseId}`)).toContain('Paid for the group');
  });

  await step('tells the others who paid, but not how much', async () => {
    const query = `{ recordedAction(id: "${recordId}") { payingMembers { name } paidBy { amount { amount } } } }`;
    expect((await members[1]!.by.ask(query)).recordedAction).toEqual({
      payingMembers: [{ name: 'Presser 0' }],
      paidBy: [],
    });
    expect(JSON.stringify(await members[3]!.by.ask(query))).not.toContain('Presser');
  });

  await step('keeps the payer for "Do this again"', async () => {
    await read(page, `recorded/new?from=${recordId}`);
    expect(await page.locator('[name="paidBy.0.name"]').inputValue()).toBe('Presser 0');
  });

  await step('corrects it to two payers, and keeps what was typed', async () => {
    await read(page, `recorded/new?corrects=${recordId}`);
    await page.getByText('Several members paid').click();
    await fill(page, { 'Payer 3': 'Presser 3', 'What payer 3': '20' });
    await expectRefusal('Enter what each of them paid');
    await fill(page, { 'What payer 1': '60' });
    await expectRefusal('90.00');
    await fill(page, { 'What payer 1': '70' });
    await page.getByLabel('Settled outside').check();
    await expectRefusal('Choose how it gets its money back');
    await page.getByLabel('Members repay the payer').check();
    expect(await sendAndApprove()).toMatch(/Members repay the payer.*The payer bears the loss/);
    expect(await read(fourth, 'recorded')).toContain('Boxes');
    expect(await read(fourth, `recorded/${recordId}`)).toMatch(/You paid\D+20.00.*Paid by Presser 0 and Presser 3/);
  });

  await step('keeps the payers when a record is upheld', async () => {
    const { enterpriseId, by: objector } = members[1]!;
    await objector.does('objectToRecordedAction', { recordId, enterpriseId, reason: 'Too much.' });
    await read(page, `recorded/${recordId}`);
    await page.getByRole('link', { name: /^Uphold/ }).click();
    await sendAndApprove();
    expect(await read(page, `recorded/${recordId}`)).toMatch(/Upheld.*Paid by Presser 0 \(\D*70.00/i);
  });

  await step('removes the payers', async () => {
    await read(page, `recorded/new?corrects=${recordId}`);
    await fill(page, { 'Paid by': '', 'What payer 1': '', 'Payer 2': '', 'What payer 2': '' });
    await expectRefusal('The payer is missing');
    await page.getByLabel('Settled outside').check();
    await sendAndApprove();
    expect(await read(fourth, 'recorded')).not.toContain('Boxes');
  });

  await step('shows a whole share as unpaid once the payer of a part of it is removed', async () => {
    const [wrong, right] = members.map(({ enterpriseId }) => enterpriseId);
    const rows = [wrong, right].map((enterpriseId) => ({ enterpriseId, amount: birr(200) }));
    const flour = {
      clusterId: village.clusterId,
      kind: 'PURCHASE',
      title: 'Flour',
      happenedAt: '2025-12-20T12:00:00Z',
    };
    const record = { ...flour, partyName: 'Mill', settlement: 'BILLED', evidence, rows };
    const paidBy = [
      { enterpriseId: wrong, amount: birr(80) },
      { enterpriseId: right, amount: birr(320) },
    ];
    const entered = await by.coordinator.does('recordJointAction', { ...record, paidBy }, `recordId ${proposals}`);
    await by.treasurer.does('decide', verdict(entered));
    const corrects = entered.recordId;
    const correction = { ...record, corrects, paidBy: [{ enterpriseId: right, amount: birr(400) }] };
    await by.coordinator.doesApproved('recordJointAction', correction);
    expect(await read(payer, `benefits/${wrong}/${corrects}`)).toMatch(/200.00\D+not paid yet/);
    expect(await read(payer, 'money')).toContain('Flour, Paid for the group, corrected');
  });
  await expectSoundLog(server, 'village');
});
