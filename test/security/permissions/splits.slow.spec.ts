import { Listener } from '../../api/live/listener';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict, type Client } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { afterTest, step } from '../../support/harness/story';
import { birr, found, giveRole } from '../../support/scenes/village';
import { readEverything, serverForLongQuestions } from './reading';
import { upload } from './secrets';
import { findMarker } from './surprises';

const texts = ['MARKED-TITLE', 'MARKED-SHOP', 'MARKED-ACCOUNT'];
/** The total, the third member's share, the receipt and an objection. secrets.slow.spec.ts checks who reads them. */
const secrets = [...texts, '873.19', '731.19', 'MARKED-RECEIPT', 'MARKED-OBJECTION'];

test('A split shows each person only what they need, and counts only once it is confirmed', async () => {
  const server = await serverForLongQuestions();
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  const author = village.members[0]!;
  const partner = village.members[1]!;
  const rival = village.members[2]!;
  await coordinator.doesApproved('changeRules', { membersMayStart: true });
  const { enterpriseId } = author;
  const rows = [{ enterpriseId }, { enterpriseId: partner.enterpriseId }];
  const split = {
    enterpriseId,
    title: texts[0],
    partyName: texts[1],
    payTo: texts[2],
    paid: birr('873.19'),
    shopPrice: birr('1746.38'),
    rows: [...rows, { enterpriseId: rival.enterpriseId, amount: birr('731.19') }],
    evidence: await upload(server, 'delegate0', 'MARKED-RECEIPT'),
  };
  const send = (changes = {}) => author.by.does('splitExpense', { ...split, ...changes }, `recordId ${proposals}`);
  const entered = await send();
  const { recordId } = entered;
  const look = async (person: Client, fields = 'id', id: string = recordId) =>
    (await person.ask(`{ recordedAction(id: "${id}") { ${fields} } }`)).recordedAction;
  const listTasks = async (person: Client) => (await person.ask('{ me { toDo { command } } }')).me.toDo;
  async function readResults() {
    await caughtUp(server);
    const { results } = await coordinator.ask(
      '{ results { total { actions participants { k } softSaved { amount } } } }',
    );
    return [results.total.actions, results.total.participants.k, results.total.softSaved.amount];
  }
  const id = JSON.stringify(recordId);

  await step('is entered once, and waits unseen', async () => {
    expect(await send()).toMatchObject({ recordId, proposals: [] });
    expect(await author.by.isRefused('splitExpense', { ...split, rows })).toBe('ALREADY_RECORDED');
    expect([await look(partner.by), await listTasks(partner.by)]).toEqual([null, []]);
    expect(await coordinator.ask('{ waitingResults { actions } }')).toEqual({ waitingResults: { actions: 0 } });
    const shown = JSON.stringify(await treasurer.ask('{ proposals(first: 1) { changes { after { text } } } }'));
    expect(texts.filter((text) => !shown.includes(text))).toEqual([]);
  });

  await step('is open to an auditor while it waits', async () => {
    const permit = { role: 'AUDITOR', scope: { purpose: 'Grant', actions: [recordId] }, end: '2026-12-01T00:00:00Z' };
    const auditor = await giveRole(server, village, 'auditor', permit);
    expect(await look(auditor, 'title')).toEqual({ title: texts[0] });
    const { logEntries } = await auditor.ask(
      `{ logEntries(first: 1, aboutId: ${id}, type: "ChangeProposed") { nodes { within { name } } } }`,
    );
    expect(logEntries.nodes).toEqual([{ within: { name: 'Shared expense' } }]);
  });

  await step('lets only three wait, also if they come at once', async () => {
    const sent = await Promise.allSettled(
      ['A', 'B', 'C', 'D'].map((title) =>
        send({ title, idempotencyKey: `split-of-${title}` }).then((answer) => ({ title, answer })),
      ),
    );
    const [first, second, ...others] = sent.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
    expect(others).toEqual([]);
    const reasons = sent.flatMap((result) => (result.status === 'rejected' ? String(result.reason) : []));
    expect(reasons).toEqual(Array(2).fill(expect.stringContaining('TOO_MANY_SPLITS')));
    const decide = (answer: typeof entered, decision: object) => ({
      decisions: [{ proposalId: answer['proposals'][0].id, ...decision }],
    });
    await author.by.does('decide', decide(first!.answer, { verdict: 'WITHDRAW' }));
    await treasurer.does('decide', decide(second!.answer, { verdict: 'AGAINST', reason: 'Twice.' }));
    const { title, answer } = second!;
    expect((await send({ title, idempotencyKey: `split-of-${title}` }))['recordId']).toBe(answer['recordId']);
    expect(await look(author.by, 'rejectionReason', answer['recordId'])).toEqual({ rejectionReason: 'Twice.' });
  });

  await step('counts the rows that are confirmed', async () => {
    for (const officer of [treasurer, coordinator]) await officer.does('decide', verdict(entered));
    expect(await readResults()).toEqual([0, 0, '0.00']);
    expect(await listTasks(partner.by)).toEqual([{ command: 'confirmRecordedAction' }]);
    const listener = new Listener(server.url, await server.token(author.login.subject), 'village');
    afterTest(() => listener.close());
    const heard = listener.subscribe(
      `subscription { jointActionChanged(id: ${id}) { ... on RecordedAction { parts { answer } } } }`,
    );
    await heard.message(({ parts }) => parts[1].answer === 'NONE');
    await partner.by.does('confirmRecordedAction', { recordId, enterpriseId: partner.enterpriseId });
    await heard.message(({ parts }) => parts[1].answer === 'CONFIRMED');
    expect(await readResults()).toEqual([1, 2, '142.00']);
    const { viewerActions } = await look(author.by, 'viewerActions { command refusal { code } }');
    expect(viewerActions).toContainEqual({ command: 'splitExpense', refusal: null });
  });

  await step('hides the officers’ figures from its author', async () => {
    const objection = { recordId, enterpriseId: rival.enterpriseId, reason: 'MARKED-OBJECTION' };
    await rival.by.does('objectToRecordedAction', objection);
    const correction = {
      ...(await look(coordinator, 'kind title partyName happenedAt settlement')),
      corrects: recordId,
      amount: split.paid,
      paidBy: [{ enterpriseId, amount: split.paid }],
      rows: split.rows.map((row, index) => ({ enterpriseId: row.enterpriseId, quantity: `${index + 1}` })),
    };
    await coordinator.doesApproved('recordJointAction', correction);
    expect(await readResults()).toEqual([0, 0, '0.00']);
    const shown = { title: texts[0], partyName: texts[1], payTo: texts[2], rows: [{ quantity: '1' }] };
    expect(await look(author.by, 'title partyName payTo rows { quantity }')).toEqual(shown);
  });

  await step('loses its texts with its author, and passes the audit', async () => {
    const proposalId = (await send({ title: 'Left waiting' }))['proposals'][0].id;
    await coordinator.doesApproved('endMembership', { enterpriseId, reason: 'Closed.' });
    await coordinator.doesApproved('eraseEntry', { id: enterpriseId, reason: 'NO_LONGER_NEEDED', waivesDebts: true });
    await caughtUp(server);
    await treasurer.does('decide', { decisions: [{ proposalId, verdict: 'AGAINST', reason: 'It has left.' }] });
    const about = { id: recordId, actionId: recordId, purchaseId: recordId, partyId: enterpriseId, enterpriseId };
    const ids = [recordId, entered['proposals'][0].id];
    const reading = await readEverything(server, { knowing: coordinator, about, ids, readers: { coordinator } });
    const isFound = (secret: string) => findMarker(secret, reading.receivedByReader.get('coordinator')!).length > 0;
    expect(secrets.filter(isFound)).toEqual(['873.19', '731.19', 'MARKED-OBJECTION']);
    const { out } = await jointly(server.directory, ['audit', 'verify', server.directory, '--json']);
    expect(JSON.parse(out).faults).toEqual([]);
  });
});
