import { eventually, moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, guest, kg } from '../../support/scenes/village';
import {
  accessRules,
  hourly,
  local,
  ofAsset,
  paysInFull,
  personOf,
  press,
  pressInService,
  slot,
  testingRun,
} from '../../support/scenes/workshop';

const statusOf = `query ($id: ID!) {
  booking(id: $id) {
    status ending { late cause reason } fee { cause amount { amount } }
  }
}`;

test('Members and officers use a shared asset’s approvals, holds, waitlist, meter, maintenance and joint runs', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);

  const seen = async (by: Client, id: string, after: Client) => {
    by.token = after.token;
    return (await by.ask(statusOf, { id })).booking;
  };

  await step('a booking waits for approval by somebody who does not act for the member', async () => {
    const { coordinator, inspector } = village.by;
    const assetId = await pressInService(village, { approval: 'REQUIRED' });
    const { by, enterpriseId, personId } = village.members[0]!;
    const wish = { assetId, enterpriseId };
    const book = (from: string, until: string) =>
      by.does('requestBooking', { ...wish, ...slot(6, from, until) }, `bookingId ${proposals}`);
    const asked = [await book('09:00', '10:00'), await book('10:00', '11:00')] as const;
    const [first, second] = asked.map(({ bookingId }) => bookingId as string) as [string, string];
    expect((await seen(by, first, by)).status).toBe('REQUESTED');
    await coordinator.does('nameCustodians', { assetId, custodians: [personId, await personOf(inspector)] });
    expect(await by.isRefused('decide', verdict(asked[0]))).toBe('OWN_MATTER');
    await inspector.does('decide', verdict(asked[0]));
    await inspector.does('decide', verdict(asked[1], 'AGAINST', 'Cleaning.'));
    expect((await seen(by, first, inspector)).status).toBe('CONFIRMED');
    expect(await seen(by, second, inspector)).toMatchObject({ status: 'DECLINED', ending: { reason: 'Cleaning.' } });
    expect(await by.isRefused('requestBooking', { hold: true, ...wish, ...slot(6, '14:00', '15:00') })).toBe(
      'APPROVAL_REQUIRED',
    );
    await by.does('releaseBooking', { bookingId: first, reason: 'No seed.' });
  });

  await step('a hold is confirmed, or runs out by itself', async () => {
    const assetId = await pressInService(village);
    const { by, enterpriseId } = village.members[0]!;
    const hold = async (date: number) =>
      (
        await by.does(
          'requestBooking',
          { hold: true, assetId, enterpriseId, ...slot(date, '09:00', '10:00') },
          'bookingId',
        )
      ).bookingId;
    const kept = await hold(7);
    const lost = await hold(8);
    await by.does('confirmBooking', { bookingId: kept });
    await moveClock(server, '2026-01-05T10:00:00.000Z');
    const later = await eventually(
      () => seen(by, lost, by),
      ({ status }) => status !== 'HELD',
    );
    expect(later).toMatchObject({ status: 'LAPSED', ending: { cause: 'HOLD_EXPIRED' } });
    expect((await seen(by, kept, by)).status).toBe('CONFIRMED');
  });

  await step('a place on the waitlist is left, and rules are changed from the version that was read', async () => {
    const assetId = await pressInService(village);
    const { coordinator } = village.by;
    const [first, second] = village.members;
    const hour = { assetId, ...slot(9, '09:00', '10:00') };
    await first!.by.does('requestBooking', { ...hour, enterpriseId: first!.enterpriseId });
    const waiting = { ...hour, enterpriseId: second!.enterpriseId };
    const { bookingId } = await second!.by.does('requestBooking', { ...waiting, orWait: true }, 'bookingId');
    await second!.by.does('releaseBooking', { bookingId });
    expect((await seen(second!.by, bookingId, second!.by)).ending.cause).toBe('LEFT');
    const rules = { ...accessRules, nonMembers: true };
    await coordinator.doesApproved('changeAccessRules', { assetId, rulesVersion: 1, rules });
    expect(await coordinator.isRefused('changeAccessRules', { assetId, rulesVersion: 1, rules })).toBe('STALE_RULES');
  });

  await step('a delegate of several enterprises pages through all their bookings in the order of time', async () => {
    const assetId = await pressInService(village);
    const [first, second] = village.members;
    const { personId, login } = first!;
    const handedOn = { enterpriseId: second!.enterpriseId, personId, login, scopes: ['BOOK'] };
    await second!.by.does('appointDelegate', handedOn);
    const { by } = first!;
    for (const [index, date] of [21, 19, 22, 20].entries()) {
      const { enterpriseId } = village.members[index % 2]!;
      await by.does('requestBooking', { assetId, enterpriseId, ...slot(date, '09:00', '10:00') });
    }
    const query = `query ($after: String, $start: DateTime) {
      myBookings(first: 1, after: $after, start: $start) { nodes { start } pageInfo { hasNextPage endCursor } }
    }`;
    const page = async (after: string | null) => (await by.ask(query, { after, start: local(19, '00:00') })).myBookings;
    const starts: string[] = [];
    let after: string | null = null;
    for (;;) {
      const { nodes, pageInfo } = await page(after);
      starts.push(...nodes.map(({ start }: { start: string }) => start.slice(8, 10)));
      if (!pageInfo.hasNextPage) break;
      after = pageInfo.endCursor as string;
    }
    expect(starts).toEqual(['19', '20', '21', '22']);
  });

  await step('a non-member pays by the meter, and a corrected reading corrects the bill', async () => {
    const { coordinator, inspector } = village.by;
    const { assetId } = await coordinator.does(
      'registerAsset',
      { ...press(village, await personOf(inspector), { nonMembers: true, reviewDays: 2 }), meterUnit: 'kg' },
      'assetId',
    );
    await coordinator.does('recordAcquisition', { assetId, price: birr(0), salvage: birr(0), lifeYears: 1 });
    await coordinator.does('commissionAsset', { assetId, reading: '0' });
    await coordinator.does('setTariff', {
      assetId,
      ...hourly,
      basis: 'METER',
      member: birr('2'),
      nonMember: birr('3'),
    });
    const visitor = await guest(server, village);
    const { by, enterpriseId } = visitor;
    const { bookingId, booking } = await by.does(
      'requestBooking',
      { assetId, enterpriseId, ...slot(6, '09:00', '10:00') },
      'bookingId booking { member expectedCharge { amount } }',
    );
    // By a meter of kilograms only the minimum charge is known before the use.
    expect(booking).toEqual({ member: false, expectedCharge: { amount: '40.00' } });
    await moveClock(server, '2026-01-06T06:00:00.000Z');
    const use = { bookingId, condition: 'GOOD' };
    await inspector.does('recordHandOver', { ...use, reading: '0' });
    await moveClock(server, '2026-01-06T07:00:00.000Z');
    const { booking: returned } = await inspector.does(
      'recordReturn',
      { ...use, reading: '150', condition: 'DAMAGED', note: 'A belt is torn.' },
      'booking { status bill { charge { id } } return { readingId note } }',
    );
    expect(returned).toMatchObject({ status: 'RETURNED', bill: null, return: { note: 'A belt is torn.' } });
    await inspector.does('reportDamage', { assetId, bookingId, summary: 'Torn belt', evidence }, 'damageId');
    await inspector.does('billBooking', { bookingId });
    const readingId = returned.return.readingId;
    await inspector.does('recordMeterReading', { assetId, reading: '155.5' }, 'readingId');
    const wrong = { readingId, reading: '160', reason: 'Misread.' };
    expect(await inspector.isRefused('correctMeterReading', wrong)).toBe('READING_ABOVE_NEXT');
    await inspector.doesApproved('correctMeterReading', { ...wrong, reading: '140' });
    const { sharedAsset: metered } = await inspector.ask(
      'query ($assetId: ID!) { sharedAsset(id: $assetId) { readings(first: 9) { nodes { corrections { reason } } } } }',
      { assetId },
      inspector.token,
    );
    expect(metered.readings.nodes).toContainEqual({ corrections: [{ reason: 'Misread.' }] });
    by.token = inspector.token;
    const { booking: billed } = await by.ask(
      `query ($id: ID!) {
        booking(id: $id) {
          status bill { amount { amount } quantity { value unit } replaced { amount } }
        }
      }`,
      { id: bookingId },
    );
    expect(billed).toEqual({
      status: 'BILLED',
      bill: {
        amount: { amount: '420.00' },
        quantity: kg('140'),
        replaced: { amount: '450.00' },
      },
    });
    const { sharedAsset } = await inspector.ask(
      ofAsset('meter damages { summary } readings(first: 5) { nodes { of reading corrections { was } } }'),
      { id: assetId },
    );
    expect(sharedAsset).toMatchObject({
      meter: '155.5',
      damages: [{ summary: 'Torn belt' }],
      readings: { nodes: [{ of: 'READING' }, { of: 'RETURN', reading: '140', corrections: [{ was: '150' }] }, {}, {}] },
    });
    await eventually(
      async () => (await by.ask('{ myObligations { open { amount } } }')).myObligations[0]?.open.amount,
      (amount) => amount === '420.00',
    );
    expect(await paysInFull(village, visitor)).toBe('420.00');
  });

  await step('a member that does not come pays the fee, and sees it', async () => {
    const assetId = await pressInService(village);
    const { by, enterpriseId } = village.members[2]!;
    const wish = { assetId, enterpriseId, ...slot(7, '09:00', '10:00') };
    const { bookingId } = await by.does('requestBooking', wish, 'bookingId');
    const late = await by.does('requestBooking', { ...wish, ...slot(7, '11:00', '12:00') }, 'bookingId');
    await moveClock(server, '2026-01-07T06:30:00.000Z');
    const missed = await eventually(
      () => seen(by, bookingId, by),
      ({ status }) => status === 'NO_SHOW',
    );
    expect(missed).toMatchObject({ status: 'NO_SHOW', fee: { cause: 'NO_SHOW', amount: { amount: '30.00' } } });
    await by.does('releaseBooking', { bookingId: late.bookingId });
    expect(await seen(by, late.bookingId, by)).toMatchObject({
      ending: { late: true },
      fee: { cause: 'LATE_RELEASE', amount: { amount: '20.00' } },
    });
  });

  await step('maintenance is planned, scheduled, called off and done; downtime is extended', async () => {
    const assetId = await pressInService(village);
    const { coordinator, inspector } = village.by;
    await coordinator.does('setMaintenancePlan', { assetId, everyDays: 30 });
    const service = { assetId, title: 'Service', ...slot(12, '08:00', '10:00') };
    const { maintenanceId } = await inspector.does('scheduleMaintenance', service, 'maintenanceId');
    await inspector.does('cancelMaintenance', { maintenanceId });
    const again = await inspector.does(
      'scheduleMaintenance',
      { ...service, ...slot(13, '08:00', '10:00') },
      'maintenanceId',
    );
    await inspector.does('completeMaintenance', { assetId, maintenanceId: again.maintenanceId, note: 'New belt.' });
    const down = { assetId, expectedEndAt: local(8, '18:00'), cause: 'INSPECTION', note: 'Noise.' };
    const first = await inspector.does('reportDowntime', down, 'sharedAsset { downtime { id } }');
    const { sharedAsset } = await inspector.does(
      'reportDowntime',
      { ...down, expectedEndAt: local(9, '18:00') },
      'sharedAsset { phase downtime { id expectedEndAt } maintenancePlan { everyDays due } maintenance(first: 5) { nodes { status note } } }',
    );
    expect(sharedAsset).toEqual({
      phase: 'OUT_OF_SERVICE',
      downtime: { ...first.sharedAsset.downtime, expectedEndAt: '2026-01-09T15:00:00.000Z' },
      maintenancePlan: { everyDays: 30, due: false },
      maintenance: {
        nodes: [
          { status: 'COMPLETED', note: 'New belt.' },
          { status: 'CANCELLED', note: null },
        ],
      },
    });
    await inspector.does('endDowntime', { assetId });
  });

  await step('members join a run, and share its cost to the cent', async () => {
    const assetId = await pressInService(village);
    const { coordinator } = village.by;
    const run = testingRun(assetId);
    const cancelled = await coordinator.does('scheduleRun', { ...run, ...slot(15, '09:00', '12:00') }, 'runId');
    await coordinator.does('cancelRun', { runId: cancelled.runId });
    const { runId } = await coordinator.does('scheduleRun', run, 'runId');
    for (const [index, { by, enterpriseId }] of village.members.entries())
      await by.does('joinRun', { runId, enterpriseId, quantity: kg(String(10 * (index + 1))) });
    const [first, second, third] = village.members;
    await third!.by.does('leaveRun', { runId, enterpriseId: third!.enterpriseId });
    expect(
      await third!.by.isRefused('joinRun', { runId, enterpriseId: third!.enterpriseId, quantity: kg('101') }),
    ).toBe('RUN_FULL');
    await moveClock(server, '2026-01-14T09:00:00.000Z');
    const { sharedAsset } = await coordinator.does(
      'completeRun',
      { runId, occurredAt: local(14, '12:00'), cost: birr('100.00'), absent: [second!.enterpriseId] },
      'sharedAsset { runs(first: 5) { nodes { status joined { value } cost { amount } cancelledFor parts { enterprise { id } share { attended amount { amount } } } } } }',
    );
    const [done, off] = sharedAsset.runs.nodes;
    expect(off).toMatchObject({ status: 'CANCELLED', cancelledFor: 'COORDINATOR' });
    expect(done).toEqual({
      status: 'COMPLETED',
      joined: { value: '30' },
      cost: { amount: '100.00' },
      cancelledFor: null,
      parts: [
        { enterprise: { id: first!.enterpriseId }, share: { attended: true, amount: { amount: '33.33' } } },
        { enterprise: { id: second!.enterpriseId }, share: { attended: false, amount: { amount: '66.67' } } },
      ],
    });
    third!.by.token = coordinator.token;
    const others = await third!.by.ask(
      ofAsset('runs(first: 1) { nodes { joined { value } parts { enterprise { id } } } }'),
      {
        id: assetId,
      },
    );
    expect(others.sharedAsset.runs.nodes).toEqual([{ joined: null, parts: [] }]);
  });
});
