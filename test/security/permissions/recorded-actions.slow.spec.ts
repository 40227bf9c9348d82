import { mapValues } from 'es-toolkit';
import { caughtUp } from '../../support/harness/caught-up';
import { eventually, moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { step } from '../../support/harness/story';
import { flour, recordRows } from '../../support/scenes/flour';
import { birr, evidence, found, giveRole } from '../../support/scenes/village';
import { personOf } from '../../support/scenes/workshop';
import { readEverything, serverForLongQuestions } from './reading';
import { upload } from './secrets';
import { listSurprises } from './surprises';

const markers = {
  'the third member’s quantity': '7319',
  'the third member’s cost': '5855.20',
  'the total': '6195.20',
  'the bill': 'MARKED-BILL',
};

type Value = { readonly text: string | null } & Record<'money' | 'unitPrice', { readonly amount: string } | null>;
type Change = { readonly field: string } & Record<'before' | 'after', readonly Value[]>;

const inWords = (values: readonly Value[]) =>
  values.map(({ text, money, unitPrice }) => (money ?? unitPrice)?.amount ?? text).join(' ');

/** The first proposal that waits for this person, with each change as one line. */
async function readTask(person: Client) {
  const value = '{ text money { amount } unitPrice { amount } }';
  const answer = await person.ask(`{ proposals(first: 1) {
    amount { amount } evidence { path } comparisonEvidence { path } changes { field before ${value} after ${value} }
    recordApproval { officersNeeded needsImpartialApproval proof }
  } }`);
  const [task] = answer.proposals;
  const toLine = ({ field, before, after }: Change) => `${field}: ${inWords(before)} > ${inWords(after)}`;
  return task && { ...task, changes: task.changes.map(toLine) };
}

test('A recorded action shows each person only what they need', async () => {
  const server = await serverForLongQuestions();
  const village = await found(server, 'village', 4, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  for (const [index, officer] of (['coordinator', 'treasurer'] as const).entries()) {
    const { by, enterpriseId } = village.members[index]!;
    await by.does('appointDelegate', {
      enterpriseId,
      personId: await personOf(village.by[officer]),
      login: { subject: `${officer}@village` },
      scopes: ['COMMIT'],
    });
  }
  const rival = village.members[2]!;
  const standIn = village.members[3]!.by;
  const [ownRow, ...otherRows] = recordRows(village, 300, 200, 7319, 100);
  const purchase = flour(village, {
    settlement: 'BILLED',
    amount: birr('6195.20'),
    costs: undefined,
    rows: [{ ...ownRow, amount: birr(100) }, ...otherRows],
    evidence: await upload(server, 'coordinator', 'MARKED-BILL'),
    comparisonEvidence: await upload(server, 'coordinator', 'The shop’s price'),
  });
  const entered = await coordinator.does('recordJointAction', purchase, `recordId ${proposals}`);
  const { recordId } = entered;
  const look = async (person: Client, fields = 'id', id: string = recordId) =>
    (await person.ask(`{ recordedAction(id: "${id}") { ${fields} } }`)).recordedAction;
  const listed = async (person: Client) =>
    (await person.ask('{ recordedActions(first: 9) { nodes { title } } }')).recordedActions.nodes;
  const paper = { path: expect.stringContaining('/evidence/') };

  await step('shows the other officer all that takes effect, and members nothing yet', async () => {
    const task = await readTask(treasurer);
    expect(task).toMatchObject({ amount: { amount: '6195.20' }, evidence: paper, comparisonEvidence: paper });
    expect(task.changes).toEqual(
      expect.arrayContaining([
        'members:  > Presser 2 7319 5855.20 8050.90 2195.70',
        'postings:  > Seed Union 6195.20',
        'proof:  > PROVEN',
      ]),
    );
    expect([await readTask(standIn), await look(standIn), await listed(standIn)]).toEqual([undefined, null, []]);
    const ofRival = `{ recordedActions(first: 9, enterpriseId: "${rival.enterpriseId}") { nodes { id } } }`;
    expect(await standIn.ask(ofRival)).toEqual({ recordedActions: null });
  });

  await step('then asks a delegate about the price and the officers’ rows', async () => {
    await treasurer.does('decide', verdict(entered));
    expect([await readTask(treasurer), await readTask(village.members[0]!.by)]).toEqual([undefined, undefined]);
    expect((await standIn.ask('{ me { toDo { command } } }')).me.toDo).toContainEqual({ command: 'decide' });
    const task = await readTask(standIn);
    const recordApproval = { officersNeeded: 0, needsImpartialApproval: true, proof: 'PROVEN' };
    expect(task).toMatchObject({ amount: null, evidence: null, comparisonEvidence: paper, recordApproval });
    expect(task.changes).toContain('members:  > Presser 0 300 100.00 330.00 230.00');
    expect(task.changes).toContainEqual(expect.stringMatching(/^priceOfOthers: {2}> 0\.80*$/));
    expect(task.changes.join()).not.toContain('Presser 2');
    await standIn.does('decide', verdict(entered));
  });

  await step('keeps a rival’s row, the total and the bill from that delegate, by every way', async () => {
    await rival.by.does('objectToRecordedAction', { recordId, enterpriseId: rival.enterpriseId, reason: 'Not 7319.' });
    await moveClock(server, '2026-01-08T00:00:00Z');
    const paidBy = [{ enterpriseId: ownRow!.enterpriseId, amount: birr('6195.20') }];
    const correction = { ...purchase, paidBy, corrects: recordId, title: 'Wheat flour', upholds: [rival.enterpriseId] };
    const corrected = await coordinator.does('recordJointAction', correction, proposals);
    await treasurer.does('decide', verdict(corrected));
    const { changes } = await readTask(standIn);
    expect([changes.includes('title: Flour > Wheat flour'), changes.join().includes('Presser 2')]).toEqual([
      true,
      false,
    ]);
    expect(changes).toContain('paidBy:  > Presser 0');
    const { enterpriseId } = rival;
    const reading = await readEverything(server, {
      knowing: coordinator,
      about: { id: recordId, actionId: recordId, purchaseId: recordId, partyId: enterpriseId, enterpriseId },
      ids: [recordId, entered['proposals'][0].id, corrected['proposals'][0].id],
      readers: { coordinator, standIn },
      onPages: ['standIn'],
    });
    const readersOf = mapValues(markers, () => ['coordinator']);
    expect(listSurprises(reading, markers, readersOf)).toEqual([]);
    await standIn.does('decide', verdict(corrected));
    expect(await look(standIn, 'parts { quantity }')).toEqual({ parts: [{ quantity: '100' }] });
  });

  await step('can’t be changed by the commands for other joint actions', async () => {
    expect(await coordinator.isRefused('correctEntry', { id: recordId, name: 'Rye' })).toBe('NO_SUCH_TEXT');
    const move = { actionId: recordId, clusterId: village.clusterId };
    expect(await coordinator.isRefused('correctCluster', move)).toBe('NOT_FOUND');
    expect(await coordinator.isRefused('eraseEntry', { id: recordId, reason: 'OBJECTION' })).toBe('NOT_FOUND');
  });

  await step('shows the approver of a withdrawal what it takes back', async () => {
    const withdrawal = await coordinator.does('withdrawRecordedAction', { recordId, reason: 'Twice.' }, proposals);
    const changes = expect.arrayContaining(['total: 6195.20 > ', 'postings:  > Presser 2 5855.20']);
    expect(await readTask(treasurer)).toMatchObject({ amount: { amount: '6195.20' }, changes });
    await treasurer.does('decide', verdict(withdrawal, 'AGAINST', 'It is there only once.'));
  });

  await step('is open to a limited role only in its cluster', async () => {
    const cluster = { name: 'Bakers', sector: 'Bread', territory: 'Adama', stage: 'UNDERPERFORMING' };
    const { clusterId } = await coordinator.does('createCluster', cluster, 'clusterId');
    const limited = await giveRole(server, village, 'limited', { role: 'COORDINATOR', clusterIds: [clusterId] });
    const sugar = flour(village, { title: 'Sugar', clusterId, evidence, rows: recordRows(village, 1, 2) });
    const own = await limited.does('recordJointAction', sugar, `recordId ${proposals}`);
    await treasurer.does('decide', verdict(own));
    expect((await look(limited, 'parts { quantity }', own['recordId'])).parts).toHaveLength(2);
    expect(await look(limited, 'total { amount } parts { quantity }')).toEqual({ total: null, parts: [] });
    for (const move of [{ corrects: recordId }, { corrects: own['recordId'], clusterId: village.clusterId }])
      expect(await limited.isRefused('recordJointAction', { ...sugar, ...move })).toBe('NOT_PERMITTED');
  });

  await step('is read and replayed by an auditor whose permit names it', async () => {
    const permit = { role: 'AUDITOR', scope: { purpose: 'Grant', actions: [recordId] }, end: '2026-12-01T00:00:00Z' };
    const auditor = await giveRole(server, village, 'auditor', permit);
    expect(await listed(auditor)).toEqual([{ title: 'Wheat flour' }]);
    expect(await look(auditor, 'evidence { path }')).toEqual({ evidence: paper });
    const { logEntries, replayAction } = await auditor.ask(`{
      logEntries(first: 1, aboutId: "${recordId}", type: "JointActionRecorded") { nodes { topic summary happenedAt within { name } papers { path } } }
      replayAction(actionId: "${recordId}") { state { field } }
    }`);
    const summary = expect.stringContaining('The past action “Flour” was recorded');
    const happenedAt = '2025-11-13T21:00:00.000Z';
    expect(logEntries.nodes).toEqual([
      { topic: 'BUYING', summary, happenedAt, within: { name: 'Wheat flour' }, papers: [paper, paper] },
    ]);
    expect(replayAction.state).toContainEqual({ field: 'current.parts' });
    const { replayPeriod } = await treasurer.ask(
      '{ replayPeriod(start: "2026-01-07T00:00:00Z") { agrees givenActions } }',
    );
    expect(replayPeriod).toEqual({ agrees: true, givenActions: 1 });
  });

  await step('is open to the auditor of the period in which it happened, although it was entered later', async () => {
    const lookUntil = async (end: string) => {
      const permit = { role: 'AUDITOR', scope: { purpose: 'Year', end }, end: '2026-12-01T00:00:00Z' };
      return look(await giveRole(server, village, `auditor-${end.slice(0, 10)}`, permit), 'evidence { path }');
    };
    expect(await lookUntil('2026-01-01T00:00:00Z')).toEqual({ evidence: paper });
    expect(await lookUntil('2025-11-01T00:00:00Z')).toBeNull();
  });

  await step('leaves a log that verifies', async () => {
    await caughtUp(server);
    const { out } = await jointly(server.directory, ['audit', 'verify', server.directory, '--json']);
    expect(JSON.parse(out).faults).toEqual([]);
  });

  await step('stays open to a former member that has a row, whose objection can be erased', async () => {
    const salt = flour(village, { title: 'Salt' });
    const { recordId: saltId, ...saltEntry } = await coordinator.does(
      'recordJointAction',
      salt,
      `recordId ${proposals}`,
    );
    await treasurer.does('decide', verdict(saltEntry));
    const withdrawal = await coordinator.does('withdrawRecordedAction', { recordId, reason: 'Twice.' }, proposals);
    await treasurer.does('decide', verdict(withdrawal));
    // The coordinator's firm is the payer, so the delegate approves too.
    expect((await readTask(standIn)).changes.join()).not.toContain('6195.20');
    await standIn.does('decide', verdict(withdrawal));
    await caughtUp(server);
    const { by, enterpriseId } = rival;
    await coordinator.doesApproved('endMembership', { enterpriseId, reason: 'Moved away.' });
    expect(await listed(by)).toEqual([{ title: 'Salt' }, { title: 'Wheat flour' }]);
    await by.does('objectToRecordedAction', { recordId: saltId, enterpriseId, reason: 'We took none.' });
    await coordinator.does('eraseEntry', { id: enterpriseId, reason: 'OBJECTION' });
    const readPart = async () => (await look(treasurer, 'parts { answer objection }', saltId)).parts[2];
    expect(await eventually(readPart, ({ objection }) => !objection, 20_000)).toEqual({
      answer: 'OBJECTED',
      objection: null,
    });
  });
});
