import { moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { appoint, birr, found, kg, type Village } from '../../support/scenes/village';
import { ofAsset, personOf, press, pressInService, slot, testingRun } from '../../support/scenes/workshop';

test('Competitors who share an asset learn nothing of each other’s bookings, pledges and use', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4);

  type Member = Village['members'][number];
  const book = async (assetId: string, { by, enterpriseId }: Member, date: number) => {
    const wish = { assetId, enterpriseId, ...slot(date, '09:00', '10:00') };
    const asked = await by.does('requestBooking', wish, `bookingId ${proposals}`);
    return { asked, booking: { bookingId: asked.bookingId as string } };
  };
  const asked = async (by: Client, id: string, selection: string) => {
    by.token = village.by.coordinator.token;
    return (await by.ask(ofAsset(selection), { id })).sharedAsset;
  };

  await step('can’t approve, hand over or take back a booking of a firm that they act for', async () => {
    const { coordinator, inspector } = village.by;
    const [first, second] = village.members;
    const assetId = await pressInService(village, { approval: 'REQUIRED' });
    const { asked, booking } = await book(assetId, first!, 6);
    await appoint(village, second!, { enterpriseId: first!.enterpriseId, scopes: ['COMMIT'] });
    await coordinator.does('nameCustodians', { assetId, custodians: [second!.personId, await personOf(inspector)] });
    const judge = second!.by;
    expect(await judge.isRefused('decide', verdict(asked))).toBe('OWN_MATTER');
    expect(await judge.isRefused('decide', verdict(asked, 'AGAINST', 'No.'))).toBe('OWN_MATTER');
    await inspector.does('decide', verdict(asked));
    const use = { ...booking, condition: 'GOOD' };
    expect(await judge.isRefused('recordHandOver', use)).toBe('OWN_MATTER');
    expect(await judge.isRefused('recordReturn', use)).toBe('OWN_MATTER');
  });

  await step('get the same answer for a rival’s booking as for an unknown one', async () => {
    const [first, , rival] = village.members;
    const { booking } = await book(await pressInService(village), first!, 6);
    const refusals = async (of: object) => (await rival!.by.say('releaseBooking', of)).userErrors;
    const [refusal] = await refusals(booking);
    expect(refusal).toMatchObject({ code: 'NOT_FOUND', path: 'bookingId' });
    expect(await refusals({ bookingId: 'booking_1' })).toEqual([refusal]);
    await first!.by.does('releaseBooking', booking);
  });

  await step('see the totals of a funding or a run only once no part can change', async () => {
    const { coordinator } = village.by;
    const assetId = await pressInService(village);
    await coordinator.does('openFunding', { actionId: assetId, target: birr('500'), closesAt: '2026-02-01T00:00:00Z' });
    const { runId } = await coordinator.does('scheduleRun', testingRun(assetId), 'runId');
    const takesPart = async ({ by, enterpriseId }: Member) => {
      await by.does('pledge', { actionId: assetId, enterpriseId, amount: birr('100') });
      await by.does('joinRun', { runId, enterpriseId, quantity: kg(10) });
      coordinator.token = by.token;
    };
    const totals = async (by: Client) => {
      const { fundings, runs } = await asked(
        by,
        assetId,
        `fundings { pledged { amount } members pledges { amount { amount } } }
        runs(first: 1) { nodes { joined { value } isMinimumReached parts { quantity { value } } } }`,
      );
      return [fundings[0], runs.nodes[0]];
    };
    const [first, , third, fourth] = village.members;
    await takesPart(first!);
    await takesPart(third!);
    const own = [{ pledges: [{ amount: { amount: '100.00' } }] }, { parts: [{ quantity: { value: '10' } }] }];
    expect(await totals(third!.by)).toMatchObject([
      { ...own[0], pledged: null, members: null },
      { ...own[1], joined: null, isMinimumReached: null },
    ]);
    expect(await totals(coordinator)).toMatchObject([{ members: 2 }, { joined: { value: '20' } }]);
    await takesPart(fourth!);
    expect(await totals(third!.by)).toMatchObject([
      { ...own[0], pledged: null, members: null },
      { ...own[1], joined: null },
    ]);
  });

  await step('can’t read the meter, which would reveal each other’s use', async () => {
    const { coordinator, inspector } = village.by;
    const metered = { ...press(village, await personOf(inspector)), meterUnit: 'kg' };
    const { assetId } = await coordinator.does('registerAsset', metered, 'assetId');
    await coordinator.does('recordAcquisition', { assetId, price: birr(0), salvage: birr(0), lifeYears: 1 });
    await coordinator.does('commissionAsset', { assetId, reading: '100' });
    await coordinator.does('setMaintenancePlan', { assetId, everyUnits: '1000' });
    const shown = 'meter meterUnit maintenancePlan { everyUnits lastReading } readings(first: 1) { nodes { reading } }';
    expect(await asked(village.members[2]!.by, assetId, shown)).toEqual({
      meter: null,
      meterUnit: 'kg',
      maintenancePlan: { everyUnits: '1000', lastReading: null },
      readings: null,
    });
    expect(await asked(inspector, assetId, shown)).toMatchObject({
      meter: '100',
      maintenancePlan: { lastReading: '100' },
    });
  });

  await step('can’t book as members once they have left, and get no hand-over once they are erased', async () => {
    const { coordinator, inspector } = village.by;
    const [, , third, fourth] = village.members;
    const approved = await pressInService(village, { approval: 'REQUIRED' });
    const assetId = await pressInService(village);
    const { asked: waits } = await book(approved, third!, 7);
    const { by, enterpriseId } = third!;
    const wish = { assetId, enterpriseId, ...slot(7, '09:00', '10:00') };
    const { bookingId } = await by.does('requestBooking', { ...wish, hold: true }, 'bookingId');
    await coordinator.doesApproved('endMembership', { enterpriseId, reason: 'Moved away.' });
    // What it held and what it had asked for ended with its membership.
    expect(await by.isRefused('confirmBooking', { bookingId })).toBe('NOT_HELD');
    expect(await inspector.isRefused('decide', verdict(waits))).toBe('NOT_AWAITING_APPROVAL');
    expect(await by.isRefused('requestBooking', wish)).toBe('NOT_A_MEMBER');
    await coordinator.doesApproved('endMembership', { enterpriseId: fourth!.enterpriseId, reason: 'Closed down.' });
    const { booking: booked } = await book(await pressInService(village, { nonMembers: true }), fourth!, 8);
    await coordinator.does('eraseEntry', { id: fourth!.enterpriseId, reason: 'OBJECTION' });
    await moveClock(server, '2026-01-08T06:00:00.000Z');
    const use = { ...booked, condition: 'GOOD' };
    expect(await inspector.isRefused('recordHandOver', use)).toBe('ENTERPRISE_ERASED');
  });
});
