import { proposals, verdict } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { evidence, found } from '../support/scenes/village';

const list = (...rows: string[]) =>
  ['Date;Kind;Supplier;Title;Invoice;Presser 0 ETB;Presser 1 ETB', ...rows].join('\n2025-11-14;Purchase;North Mill;');
const answering = (question: string, answer: string) => ({ answers: [{ question, answer }] });
const fields = 'status isSent similarRow recordedAction { id } question { code options } refusal { code }';

test('A program imports a spreadsheet of past actions again and again', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const { by, members } = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = by;
  const preview = async (text: string) =>
    (await coordinator.ask(`query ($text: String) { pastActionList(text: $text) { actions { ${fields} } } }`, { text }))
      .pastActionList.actions;
  const send = (text: string, choices = {}) => coordinator.does('importPastActions', { text, choices }, proposals);
  const flour = list('Flour;1;30;10');

  await step('enters nothing for a member, beyond the limit, or with a refused action', async () => {
    expect(await members[0]!.by.isRefused('importPastActions', { text: flour })).toBe('NOT_PERMITTED');
    const tooLong = await coordinator.say('importPastActions', {
      text: list(...Array<string>(5_001).fill('Oil;;1;1')),
    });
    expect(tooLong.userErrors).toMatchObject([{ message: expect.stringContaining('5000 rows') }]);
    const twice = await coordinator.say('importPastActions', { text: list('Flour;1;30;10', 'Wheat;001;30;10') });
    expect(twice.userErrors).toMatchObject([{ code: 'INVOICE_RECORDED', path: 'rows.3' }]);
    expect(await preview(list('Flour;1;30;10', 'Wheat;;30;10'))).toMatchObject([
      { status: 'NEW' },
      { similarRow: '2' },
    ]);
  });

  await step(
    'names a total that contradicts the rows, stops there on request, and adds up what is left out',
    async () => {
      const text = `${list('Flour;1;30;10', 'Salt;2;3;1')}\nTotal;;;;;33;15`;
      const answers = [{ question: 'MISMATCH:TOTAL_ROW', answer: 'CORRECT' }];
      const refused = await coordinator.say('importPastActions', { text, choices: { answers } });
      expect(refused.userErrors).toMatchObject([{ path: 'rows.4' }]);
      const shown = 'remarks { reason text } checks { code failed } omittedRows { count sum { amount } }';
      const query = `query ($text: String) { pastActionList(text: $text, choices: { leftOut: ["3"] }) { ${shown} } }`;
      expect((await coordinator.ask(query, { text })).pastActionList).toEqual({
        remarks: expect.arrayContaining([{ reason: 'MISMATCH:TOTAL_ROW', text: '15' }]),
        checks: [{ code: 'TOTAL_ROW', failed: 1 }],
        omittedRows: { count: 1, sum: { amount: '4.00' } },
      });
    },
  );

  await step('adds only what is missing, also after the supplier was registered', async () => {
    await treasurer.does('decide', verdict(await send(flour)));
    await coordinator.does('registerSupplier', { name: 'North Mill' });
    const added = await send(list('Flour;1;30;10', 'Salt;;3;1'));
    expect(added['proposals']).toHaveLength(1);
    await treasurer.does('decide', verdict(added, 'AGAINST', 'We never bought it.'));
    expect(await preview(list('Wheat;1;5;5'))).toMatchObject([{ refusal: { code: 'INVOICE_RECORDED' } }]);
  });

  await step('brings back a rejected or withdrawn record only on request', async () => {
    const salt = list('Salt;;3;1');
    expect((await send(salt))['proposals']).toEqual([]);
    const [{ question, recordedAction }] = await preview(salt);
    await treasurer.does('decide', verdict(await send(salt, answering(question.code, 'SEND'))));
    await coordinator.doesApproved('withdrawRecordedAction', { recordId: recordedAction.id, reason: 'A mistake.' });
    expect(await preview(salt)).toMatchObject([{ status: 'REMOVED', isSent: false }]);
  });

  await step('asks about other figures, and does not undo the correction', async () => {
    const text = list('Flour;1;30;20');
    expect(await coordinator.isRefused('importPastActions', { text })).toBe('LIST_QUESTION_OPEN');
    expect((await send(text, answering('RECORD', 'KEEP')))['proposals']).toEqual([]);
    const [{ question }] = await preview(text);
    await treasurer.does('decide', verdict(await send(text, answering(question.code, 'SEND'))));
    expect(await preview(text)).toMatchObject([{ status: 'UNCHANGED' }]);
    expect(await preview(flour)).toMatchObject([{ status: 'CORRECTED', isSent: false }]);
  });

  await step('joins the goods of an invoice, and finds their record with more or fewer of them', async () => {
    const oil = 'Oil;7;6;';
    const nuts = 'Nuts;7;20;10';
    const figs = 'Figs;7;;3';
    await treasurer.does('decide', verdict(await send(list(oil))));
    const [{ question, recordedAction }] = await preview(list(nuts, oil, figs));
    await treasurer.does('decide', verdict(await send(list(nuts, oil, figs), answering(question.code, 'SEND'))));
    expect(await preview(list(figs, oil, nuts))).toMatchObject([{ status: 'UNCHANGED', recordedAction }]);
    for (const fewer of [list(nuts, figs), list(figs)])
      expect(await preview(fewer)).toMatchObject([{ status: 'DIFFERENT', recordedAction }]);
    const query = `{ recordedAction(id: "${recordedAction.id}") { title parts { amount { amount } } } }`;
    expect((await coordinator.ask(query)).recordedAction).toEqual({
      title: 'Figs, Nuts, Oil',
      parts: [{ amount: { amount: '26.00' } }, { amount: { amount: '13.00' } }],
    });
  });

  await step('does not count goods again that were recorded one by one', async () => {
    await send(list('Tea;8;4;', 'Rice;;;5'));
    expect(await preview(list('Tea;8;4;', 'Rice;8;;5'))).toMatchObject([
      { status: 'UNCHANGED' },
      { refusal: { code: 'INVOICE_RECORDED' } },
    ]);
  });

  await step('finds a record by its corrected title, and never replaces one with a paper', async () => {
    const [{ recordedAction, question }] = await preview(flour);
    const rows = members.map(({ enterpriseId }) => ({ enterpriseId, amount: { amount: '25', currency: 'ETB' } }));
    const rye = { kind: 'PURCHASE', title: 'Rye', happenedAt: '2025-11-14T09:00:00Z', partyName: 'North Mill', rows };
    await coordinator.doesApproved('recordJointAction', {
      ...rye,
      settlement: 'OUTSIDE',
      evidence,
      corrects: recordedAction.id,
    });
    expect(await preview(list('Rye;;25;25'))).toMatchObject([{ status: 'UNCHANGED' }]);
    const replacing = { text: list('Rye;;25;26'), choices: answering(question.code, 'SEND') };
    expect(await coordinator.isRefused('importPastActions', replacing)).toBe('LIST_QUESTION_OPEN');
  });

  await step('links the correction of a typed name to the supplier in which an officer has an interest', async () => {
    const hay = (amount: number) =>
      `Date;Kind;Supplier;Title;Presser 0 ETB\n2025-10-01;Purchase;Hill Farm;Hay;${amount}`;
    await treasurer.does('decide', verdict(await send(hay(30))));
    const { supplierId } = await coordinator.does('registerSupplier', { name: 'Hill Farm' }, 'supplierId');
    await treasurer.does('recordPartyInterest', { supplierId, reason: 'My husband owns it.' });
    const [{ question, recordedAction }] = await preview(hay(90));
    await treasurer.does('decide', verdict(await send(hay(90), answering(question.code, 'SEND'))));
    const corrected = await treasurer.ask(`{ recordedAction(id: "${recordedAction.id}") { supplier { id } } }`);
    expect(corrected.recordedAction.supplier).toEqual({ id: supplierId });
  });

  await step('takes no two debts of one amount for a repeat', async () => {
    const debts = [
      'Date;Kind;Title;Member;Amount;Paid by',
      '2025-09-01;Open debt;Earlier debts 1;Presser 0;50;Presser 1',
      '2025-09-01;Open debt;Earlier debts 2;Presser 1;50;Presser 0',
    ];
    expect(await preview(debts.join('\n'))).toMatchObject([{ similarRow: null }, { isSent: true, similarRow: null }]);
  });
});
