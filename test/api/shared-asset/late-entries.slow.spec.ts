import { eventually, moveClock, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found, type Village } from '../../support/scenes/village';
import { local, ofAsset, pressInService, slot } from '../../support/scenes/workshop';

const oneBooking = `query ($id: ID!) {
  booking(id: $id) {
    status ending { late } excused { at reason } fee { amount { amount } waivedAt } bill { amount { amount } }
  }
}`;

test('A no-show fee is dropped when the machine’s custodian later records the use or excuses the absence', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const assetId = await pressInService(village);

  const seen = async (id: string, by: Client = village.by.inspector) => (await by.ask(oneBooking, { id })).booking;
  const owed = async ({ by }: Village['members'][number]) =>
    (await by.ask('{ myObligations { open { amount } } }')).myObligations.map(
      ({ open }: { open: { amount: string } }) => open.amount,
    );
  const books = async (member: number, date: number, from: string, until: string) => {
    const { by, enterpriseId } = village.members[member]!;
    const wish = { assetId, enterpriseId, ...slot(date, from, until) };
    return (await by.does('requestBooking', wish, 'bookingId')).bookingId as string;
  };
  const missed = (id: string) =>
    eventually(
      () => seen(id),
      ({ status }) => status === 'NO_SHOW',
    );

  await step('turns a no-show into a use, which is billed as usual and without the fee', async () => {
    const { inspector } = village.by;
    const bookingId = await books(0, 6, '09:00', '11:00');
    await moveClock(server, '2026-01-06T14:00:00.000Z');
    expect(await missed(bookingId)).toMatchObject({ fee: { amount: { amount: '30.00' }, waivedAt: null } });
    await eventually(
      () => owed(village.members[0]!),
      (amounts) => amounts.includes('30.00'),
    );
    const use = { bookingId, condition: 'GOOD' };
    expect(await inspector.isRefused('recordHandOver', use)).toBe('NOT_CONFIRMED');
    await inspector.does('recordHandOver', { ...use, occurredAt: local(6, '09:05') });
    expect(await seen(bookingId)).toMatchObject({
      status: 'IN_USE',
      ending: null,
      excused: null,
      fee: { waivedAt: '2026-01-06T14:00:00.000Z' },
    });
    await inspector.does('recordReturn', { ...use, occurredAt: local(6, '11:00') });
    expect(await seen(bookingId)).toMatchObject({ status: 'BILLED', bill: { amount: { amount: '100.00' } } });
    expect(
      await eventually(
        () => owed(village.members[0]!),
        (amounts) => amounts.includes('100.00') && amounts.length === 1,
      ),
    ).toEqual(['100.00']);
  });

  await step('excuses a no-show once, and refunds the fee', async () => {
    const { inspector } = village.by;
    const bookingId = await books(1, 7, '09:00', '10:00');
    await moveClock(server, '2026-01-07T14:00:00.000Z');
    await missed(bookingId);
    const excuse = { bookingId, reason: 'The road was flooded.' };
    expect(await village.members[1]!.by.isRefused('excuseBooking', excuse)).toBe('NOT_PERMITTED');
    const { booking } = await inspector.does('excuseBooking', excuse, 'booking { status excused { reason } }');
    expect(booking).toEqual({ status: 'NO_SHOW', excused: { reason: 'The road was flooded.' } });
    expect(await inspector.isRefused('excuseBooking', excuse)).toBe('ALREADY_EXCUSED');
    expect(await seen(bookingId)).toMatchObject({ fee: { waivedAt: '2026-01-07T14:00:00.000Z' } });
    expect(
      await eventually(
        () => owed(village.members[1]!),
        (amounts) => amounts.length === 0,
      ),
    ).toEqual([]);
    const { sharedAsset } = await village.by.coordinator.ask(
      ofAsset(`statement(start: "${local(6, '00:00')}", end: "${local(8, '00:00')}") {
        costRecovery { feeIncome { amount } income { amount } }
      }`),
      { id: assetId },
      inspector.token,
    );
    expect(sharedAsset.statement.costRecovery).toEqual({ feeIncome: { amount: '0.00' }, income: { amount: '100.00' } });
  });

  await step('lists whom each step of a downtime displaces, and the other slots that they are offered', async () => {
    const { inspector } = village.by;
    const first = await books(0, 8, '09:00', '10:00');
    const second = await books(1, 9, '09:00', '10:00');
    const third = await books(1, 13, '09:00', '10:00');
    const displaced = 'displaced { id enterprise { id } status displacement { cause alternatives { start } } }';
    const start = {
      assetId,
      expectedEndAt: local(8, '18:00'),
      cause: 'BREAKDOWN',
      note: 'Noise.',
      idempotencyKey: 'down',
    };
    const started = await inspector.does('reportDowntime', start, displaced);
    expect(started.displaced).toMatchObject([
      {
        id: first,
        enterprise: { id: village.members[0]!.enterpriseId },
        status: 'DISPLACED',
        displacement: { cause: 'DOWNTIME' },
      },
    ]);
    expect(started.displaced[0].displacement.alternatives).toHaveLength(3);
    const longer = { assetId, expectedEndAt: local(9, '18:00'), cause: 'BREAKDOWN', note: 'Noise.' };
    const extended = await inspector.does('reportDowntime', longer, displaced);
    expect(extended.displaced).toMatchObject([{ id: second, status: 'DISPLACED' }]);
    const again = await inspector.does('reportDowntime', start, displaced);
    expect(again.displaced.map(({ id }: { id: string }) => id)).toEqual([first]);
    await inspector.does('endDowntime', { assetId });
    const service = { assetId, title: 'Service', ...slot(13, '08:00', '12:00') };
    const scheduled = await inspector.does('scheduleMaintenance', service, displaced);
    expect(scheduled.displaced).toMatchObject([{ id: third, displacement: { cause: 'MAINTENANCE' } }]);
    const refused = await inspector.say('scheduleMaintenance', service, displaced);
    expect([refused.userErrors[0]?.code, refused.displaced]).toEqual(['MAINTENANCE_OVERLAPS', []]);
    const { sharedAsset } = await inspector.ask(
      ofAsset('downtimes(first: 5) { nodes { start end expectedEndAt cause note } }'),
      { id: assetId },
    );
    expect(sharedAsset.downtimes.nodes).toEqual([
      {
        start: '2026-01-07T14:00:00.000Z',
        end: '2026-01-07T14:00:00.000Z',
        expectedEndAt: '2026-01-09T15:00:00.000Z',
        cause: 'BREAKDOWN',
        note: 'Noise.',
      },
    ]);
  });
});
