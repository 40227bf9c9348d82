import { range, sum } from 'es-toolkit';
import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';
import { local, ofAsset, pressInService, slot } from '../../support/scenes/workshop';

test('32 members who book the last of 20 tables at once never get too many', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 32);
  const assetId = await pressInService(village, { pieces: 20 });
  const [first, second] = village.members;

  await step('on each of three days, whatever they ask for', async () => {
    for (const day of [7, 8, 9]) {
      const time = { assetId, ...slot(day, '10:00', '12:00') };
      await first!.by.does('requestBooking', { ...time, enterpriseId: first!.enterpriseId, pieces: 7 });
      const wanted = range(32).map((index) => 1 + ((index + day) % 3));
      const answers = await Promise.all(
        village.members.map(({ by, enterpriseId }, index) =>
          by.say('requestBooking', { ...time, enterpriseId, pieces: wanted[index] }),
        ),
      );
      const codes = answers.map(({ userErrors }) => userErrors[0]?.code);
      // Eleven members ask for one table, so none can stay free.
      expect(sum(wanted.filter((_pieces, index) => codes[index] === undefined))).toBe(13);
      expect(new Set(codes)).toEqual(new Set([undefined, 'SLOT_TAKEN']));
    }
  });

  await step('a rival sees how many are free, and not who has how many', async () => {
    await first!.by.does('requestBooking', {
      assetId,
      enterpriseId: first!.enterpriseId,
      ...slot(12, '08:00', '12:00'),
      pieces: 12,
    });
    second!.by.token = first!.by.token;
    const fields = `day(date: "2026-01-12") { freePieces { pieces } entries { pieces enterprise { id } } }
      freeSlots(start: "${local(12, '08:00')}", end: "${local(12, '18:00')}", minutes: 60, first: 1, pieces: 9) { start }`;
    expect((await second!.by.ask(ofAsset(fields), { id: assetId })).sharedAsset).toEqual({
      day: { freePieces: [{ pieces: 8 }, { pieces: 20 }], entries: [{ pieces: null, enterprise: null }] },
      freeSlots: [{ start: '2026-01-12T09:00:00.000Z' }],
    });
  });

  await step('a page of the logbook has several members at once, and the statement counts each piece', async () => {
    await moveClock(server, '2026-01-06T16:00:00.000Z');
    const times = { startsAt: local(6, '08:00'), endsAt: local(6, '13:00') };
    const uses = [first!, second!].map(({ enterpriseId }, index) => ({
      enterpriseId,
      ...times,
      pieces: [12, 8][index],
    }));
    await village.by.coordinator.does('recordPastUses', { assetId, uses });
    const fields = `statement(start: "${local(6, '00:00')}", end: "${local(7, '00:00')}") { utilisation { availableHours usedHours utilisation } }`;
    expect(
      (await village.by.coordinator.ask(ofAsset(fields), { id: assetId })).sharedAsset.statement.utilisation,
    ).toEqual({
      availableHours: '200.000000',
      usedHours: '100.000000',
      utilisation: '0.500000',
    });
  });
});

test('Ten hours for 100 save 250 on the group’s own press, and 150 if the record names a supplier', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 1);
  const { coordinator, treasurer } = village.by;
  const record = {
    kind: 'MACHINE',
    title: 'Pressing',
    happenedAt: local(2, '00:00'),
    machineId: await pressInService(village),
    settlement: 'OUTSIDE',
    amount: birr('100'),
    priceAlone: birr('25'),
    comparedAt: local(2, '00:00'),
    evidence,
    comparisonEvidence: { ...evidence, sha256: 'b'.repeat(64) },
    rows: [{ enterpriseId: village.members[0]!.enterpriseId, quantity: '10' }],
  };
  async function enter(more: object, saved: string): Promise<string> {
    const entered = await coordinator.does('recordJointAction', { ...record, ...more }, `recordId ${proposals}`);
    await treasurer.does('decide', verdict(entered));
    await eventually(
      () =>
        treasurer.ask('query ($id: ID!) { recordedAction(id: $id) { results { saved { amount } } } }', {
          id: entered.recordId,
        }),
      ({ recordedAction }) => recordedAction.results.saved.amount === saved,
    );
    return entered.recordId;
  }

  const corrects = await enter({}, '250.00');
  await enter({ corrects, partyName: 'The mill next door' }, '150.00');
});
