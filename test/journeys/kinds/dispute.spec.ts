import { Client, eventually, moveClock, proposals, verdict, repeatLater } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, found, kg } from '../../support/scenes/village';
import { ofAsset, personOf, pressInService, slot, testingRun } from '../../support/scenes/workshop';

test('A member’s dispute puts its bill on hold until two uninvolved mediators decide', async () => {
  let lineId: string;
  let disputeId: string;

  const mediates = (personId: string) =>
    village.by.coordinator.does('grantRole', { personId, role: 'MEDIATOR' }, proposals);

  async function mediator(subject: string): Promise<Client> {
    const { personId } = await village.by.coordinator.does(
      'registerPerson',
      { person: { name: subject, login: { subject } } },
      'personId',
    );
    const given = await mediates(personId);
    await village.by.treasurer.does('decide', verdict(given, 'FOR', undefined, { subject }));
    return Client.of(server, subject, village.association);
  }

  const book = async (date: number): Promise<string> => {
    const wanted = { assetId, enterpriseId: member.enterpriseId, ...slot(date, '09:00', '11:00') };
    return (await member.by.does('requestBooking', wanted, 'bookingId'))['bookingId'];
  };

  const claims = (about: string, more: object = {}) =>
    member.by.does(
      'openDispute',
      {
        enterpriseId: member.enterpriseId,
        lineId: about,
        reason: 'WRONG_FIGURE',
        statement: 'It stood still.',
        ...more,
      },
      'disputeId dispute { status amount { amount } subject { __typename } viewerActions { command } }',
    );

  const owed = async () =>
    (await member.by.ask('{ myObligations { id open { amount } standing dispute { id } } }')).myObligations;

  const reliability = async () => {
    const query = `query ($id: ID!) { reliability(enterpriseId: $id) { n } }`;
    return (await member.by.ask(query, { id: member.enterpriseId })).reliability.n;
  };

  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  afterTest(repeatLater(() => server));
  const village = await found(server, 'village', 2);
  /** The member who disputes, and the bill. */
  const member = village.members[0]!;
  const assetId = await pressInService(village);
  const mediators = await Promise.all(['university', 'chamber'].map((subject) => mediator(subject)));

  await step('puts the bill on hold, and is hidden from competitors', async () => {
    const { inspector } = village.by;
    const use = { bookingId: await book(6), condition: 'GOOD' };
    await moveClock(server, '2026-01-06T06:00:00.000Z');
    await inspector.does('recordHandOver', use);
    await moveClock(server, '2026-01-06T08:00:00.000Z');
    await inspector.does('recordReturn', use);
    [{ id: lineId }] = await eventually(owed, (bills) => bills.length > 0);
    const opened = await claims(lineId);
    disputeId = opened['disputeId'];
    expect(opened['dispute']).toEqual({
      status: 'OPENED',
      amount: { amount: '100.00' },
      subject: { __typename: 'AccountItem' },
      viewerActions: [{ command: 'addDisputeStatement' }, { command: 'withdrawDispute' }],
    });
    expect(await owed()).toEqual([
      { id: lineId, open: { amount: '100.00' }, standing: 'DUE', dispute: { id: disputeId } },
    ]);
    const rival = village.members[1]!.by;
    rival.token = member.by.token;
    expect((await rival.ask(ofAsset('disputes { id }'), { id: assetId })).sharedAsset.disputes).toEqual([]);
    expect(await rival.isRefused('addDisputeStatement', { disputeId, statement: 'Who is it?' })).toBe('NOT_FOUND');
    const guess = { lineId, reason: 'OTHER', statement: 'What is it?' };
    const refused = village.members.map(({ enterpriseId }) =>
      rival.isRefused('openDispute', { ...guess, enterpriseId }),
    );
    expect(await Promise.all(refused)).toEqual(['NO_MANDATE', 'NOT_FOUND']);
  });

  await step('halves the bill once two uninvolved mediators have proposed and approved that', async () => {
    const [first, second] = mediators;
    first!.token = member.by.token;
    const { toDo } = (await first!.ask('{ me { toDo { command subject { id } } } }')).me;
    expect(toDo).toEqual([{ command: 'proposeDisputeOutcome', subject: { id: disputeId } }]);
    const half = { disputeId, amount: birr('50'), grounds: 'It ran for an hour.' };
    expect(await village.by.inspector.isRefused('proposeDisputeOutcome', half)).toBeDefined();
    const rival = village.members[1]!;
    await village.by.treasurer.does('decide', verdict(await mediates(rival.personId), 'FOR', undefined, rival.login));
    expect(await rival.by.isRefused('proposeDisputeOutcome', half)).toBe('NOT_FOUND');
    const proposed = await first!.does('proposeDisputeOutcome', half, `${proposals} dispute { status }`);
    expect(proposed['dispute']).toEqual({ status: 'MEDIATION' });
    expect(await first!.isRefused('decide', verdict(proposed))).toBe('SAME_PERSON');
    const { id } = proposed['proposals'][0];
    const sees = async (who: Client) =>
      (await who.ask('query ($id: ID!) { node(id: $id) { id } }', { id }, first!.token)).node;
    expect(await Promise.all([village.by.inspector, rival.by].map((who) => sees(who)))).toEqual([null, null]);
    const decided = await second!.does('decide', verdict(proposed), 'proposals { id status }');
    expect(decided['proposals']).toEqual([{ id, status: 'ACCEPTED' }]);
    member.by.token = second!.token;
    expect(await owed()).toEqual([{ id: lineId, open: { amount: '50.00' }, standing: 'DUE', dispute: null }]);
  });

  await step('leaves a no-show out of the member’s reliability once mediators excuse it', async () => {
    const missed = await book(8);
    await moveClock(server, '2026-01-08T12:00:00.000Z');
    expect(await eventually(reliability, (n) => n === 3)).toBe(3);
    const { disputeId: about } = await claims(missed, { reason: 'NOT_AT_FAULT', statement: 'The road was flooded.' });
    expect(await reliability()).toBe(3);
    const [first, second] = mediators;
    const excuse = { disputeId: about, excused: true, grounds: 'It was.' };
    await first!.does('proposeDisputeOutcome', excuse);
    await member.by.does('withdrawDispute', { disputeId: about });
    await claims(missed, { reason: 'NOT_AT_FAULT', statement: 'The road was flooded.' });
    const proposed = await first!.does('proposeDisputeOutcome', excuse, proposals);
    await second!.does('decide', verdict(proposed));
    member.by.token = second!.token;
    expect(await reliability()).toBe(2);
  });

  await step('can’t be decided by the person who recorded the bill, however long the history is', async () => {
    const { coordinator, treasurer } = village.by;
    const { runId } = await coordinator.does('scheduleRun', testingRun(assetId), 'runId');
    for (let quantity = 1; quantity <= 20; quantity++)
      await member.by.does('joinRun', { runId, enterpriseId: member.enterpriseId, quantity: kg(String(quantity)) });
    const keeper = await mediator('keeper');
    const role = { personId: await personOf(keeper), role: 'COORDINATOR' };
    const given = await coordinator.does('grantRole', role, proposals);
    await treasurer.does('decide', verdict(given, 'FOR', undefined, { subject: 'keeper' }));
    await moveClock(server, '2026-01-14T09:00:00.000Z');
    const completion = { runId, cost: birr('100.00'), absent: [member.enterpriseId] };
    await keeper.does('completeRun', { ...completion, occurredAt: '2026-01-14T09:00:00.000Z' });
    member.by.token = keeper.token;
    const { disputeId: about } = await claims(runId, { reason: 'NOT_AT_FAULT', statement: 'We were there.' });
    const excuse = { disputeId: about, excused: true, grounds: 'They were.' };
    expect(await keeper.isRefused('proposeDisputeOutcome', excuse)).toBe('TAKES_PART');
    expect(await mediators[0]!.isRefused('proposeDisputeOutcome', excuse)).toBeUndefined();
  });
});
