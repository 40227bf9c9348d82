import { Client, eventually, moveClock, proposals, verdict, repeatLater } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, type Village } from '../../support/scenes/village';
import { hireRate, hourly, local, ofAsset, paysInFull, personOf, press, slot } from '../../support/scenes/workshop';

test('A filter press is funded, booked and billed, and its surplus goes to its shareholders', async () => {
  let assetId: string;
  let bookingId: string;
  /** The booking, by its id and whose it is. */
  let use: object;
  let server = await SpawnedServer.here();
  afterTest(() => server.discard());
  afterTest(repeatLater(() => server));
  const village = await found(server, 'village', 3);

  const asset = async (by: Client, selection: string) =>
    (await by.ask(ofAsset(selection), { id: assetId })).sharedAsset;
  const phase = async () => (await asset(village.by.coordinator, 'phase')).phase;

  const pays = (member: Village['members'][number]) => paysInFull(village, member);

  await step('is proposed with its rules, and funded by members and a grant', async () => {
    const { coordinator, inspector } = village.by;
    const proposed = press(village, await personOf(inspector));
    const registered = await coordinator.does(
      'registerAsset',
      { ...proposed, meterUnit: 'kg', shareCapital: { shares: 100, capPercent: 60 } },
      'assetId sharedAsset { title phase timeZone rules { openingHours { weekday start end } } }',
    );
    assetId = registered.assetId;
    expect(registered.sharedAsset).toMatchObject({ phase: 'PROPOSED', timeZone: 'Africa/Addis_Ababa' });
    await coordinator.does('agreeOnSharing', { actionId: assetId, reserves: [], rest: 'SHARES' });
    await coordinator.does('openFunding', {
      actionId: assetId,
      target: birr('1000'),
      closesAt: '2026-01-20T00:00:00Z',
    });
    const [first, second] = village.members;
    await first!.by.does('pledge', { actionId: assetId, enterpriseId: first!.enterpriseId, amount: birr('300') });
    await second!.by.does('pledge', { actionId: assetId, enterpriseId: second!.enterpriseId, amount: birr('100') });
    expect(await coordinator.isRefused('closeFunding', { actionId: assetId })).toBe('TARGET_NOT_REACHED');
    await coordinator.does('recordGrant', { actionId: assetId, grantor: 'Ministry', amount: birr('600'), evidence });
    await coordinator.does('closeFunding', { actionId: assetId });
    expect(await phase()).toBe('FUNDING');
  });

  await step('shows no changed field if it is replayed at an event of its funding', async () => {
    const query = 'query ($id: ID!) { replayAction(actionId: $id) { lastEntry { type } changes { field } } }';
    const { replayAction } = await village.by.coordinator.ask(query, { id: assetId });
    expect(replayAction).toEqual({ lastEntry: { type: 'ContributionCalled' }, changes: [] });
  });

  await step('shows members their own pledges, and hides totals that would reveal another’s', async () => {
    const { by, enterpriseId } = village.members[0]!;
    by.token = village.by.coordinator.token;
    const { fundings } = await asset(
      by,
      'fundings { pledged { amount } granted { amount } members outcome pledges { enterprise { id } amount { amount } } }',
    );
    expect(fundings).toEqual([
      {
        pledged: null,
        granted: { amount: '600.00' },
        members: null,
        outcome: 'REACHED',
        pledges: [{ enterprise: { id: enterpriseId }, amount: { amount: '300.00' } }],
      },
    ]);
    const all = await asset(village.by.coordinator, 'fundings { pledged { amount } members }');
    expect(all.fundings).toEqual([{ pledged: { amount: '400.00' }, members: 2 }]);
  });

  await step('is owned by shares once the contributions are paid', async () => {
    const [first, second] = village.members;
    const { coordinator } = village.by;
    const shares = (of: typeof first, count: number) => ({ assetId, enterpriseId: of!.enterpriseId, shares: count });
    expect(await coordinator.isRefused('issueShare', shares(first, 60))).toBe('CONTRIBUTION_UNPAID');
    expect([await pays(first!), await pays(second!)]).toEqual(['300.00', '100.00']);
    for (const issue of [shares(first, 60), shares(second, 40)]) {
      const proposed = await eventually(
        () => coordinator.say('issueShare', issue, proposals),
        ({ userErrors }) => userErrors[0]?.code !== 'CONTRIBUTION_UNPAID',
      );
      await village.by.treasurer.does('decide', verdict(proposed));
    }
    const transfer = { ...shares(second, 30), to: first!.enterpriseId };
    expect(await first!.by.isRefused('transferShare', transfer)).toBe('NO_MANDATE');
    expect(await second!.by.isRefused('transferShare', transfer)).toBe('ABOVE_SHARE_CAP');
  });

  await step('is put into service with what its meter shows, a tariff and a rate of hire to compare with', async () => {
    const { coordinator, treasurer, verifier } = village.by;
    const worth = { price: birr('3650'), salvage: birr('0'), lifeYears: 10 };
    const bought = await coordinator.does('recordAcquisition', { assetId, ...worth }, proposals);
    await treasurer.does('decide', verdict(bought));
    await coordinator.does('commissionAsset', { assetId, reading: '100' });
    await coordinator.does('setTariff', { assetId, ...hourly });
    const declared = await coordinator.does('declareHireBaseline', { assetId, ...hireRate }, proposals);
    expect(await coordinator.isRefused('decide', verdict(declared))).toBe('NOT_PERMITTED');
    await verifier.does('decide', verdict(declared));
    expect(await phase()).toBe('AVAILABLE');
  });

  await step('is booked, and tells the member what that will cost', async () => {
    const { by, enterpriseId } = village.members[0]!;
    const wanted = { assetId, enterpriseId, ...slot(6, '09:00', '11:00'), purpose: 'Niger seed' };
    const booked = await by.does(
      'requestBooking',
      wanted,
      'bookingId booking { status purpose expectedCharge { amount } cutOffAt } nextFreeSlots { start }',
    );
    bookingId = booked.bookingId;
    use = { bookingId };
    expect(booked.booking).toEqual({
      status: 'CONFIRMED',
      purpose: 'Niger seed',
      expectedCharge: { amount: '100.00' },
      cutOffAt: '2026-01-05T18:00:00.000Z',
    });
    expect(booked.nextFreeSlots).toEqual([]);
  });

  await step('shows other members that the time is booked, but not by whom', async () => {
    const [owner, other] = village.members;
    const day = `day(date: "2026-01-06") {
      span { start end } open { start end } entries { of start end booking { id status } enterprise { name } }
    }`;
    other!.by.token = owner!.by.token;
    const seen = (await asset(other!.by, day)).day;
    expect(seen).toEqual({
      span: { start: '2026-01-05T21:00:00.000Z', end: '2026-01-06T21:00:00.000Z' },
      open: [{ start: '2026-01-06T05:00:00.000Z', end: '2026-01-06T15:00:00.000Z' }],
      entries: [
        {
          of: 'BOOKING',
          start: '2026-01-06T06:00:00.000Z',
          end: '2026-01-06T08:00:00.000Z',
          booking: null,
          enterprise: null,
        },
      ],
    });
    const own = (await asset(owner!.by, day)).day;
    expect(own.entries).toMatchObject([
      { booking: { id: bookingId, status: 'CONFIRMED' }, enterprise: { name: 'Presser 0' } },
    ]);
    const { body } = await other!.by.send(`query ($id: ID!) { booking(id: $id) { status } }`, {
      id: bookingId,
    });
    expect(body).toMatchObject({ data: { booking: null }, extensions: { withheld: [{ reason: 'NOT_FOUND' }] } });
    expect((await asset(other!.by, 'bookings(first: 5) { nodes { id } }')).bookings.nodes).toEqual([]);
  });

  await step('offers the free slots around a booking, within its opening hours', async () => {
    const { by } = village.members[1]!;
    const { freeSlots, week } = await asset(
      by,
      `freeSlots(start: "${local(6, '00:00')}", end: "${local(8, '00:00')}", minutes: 300, first: 3) { start end }
      week(date: "2026-01-06") { week days { date entries { of } } }`,
    );
    expect(freeSlots).toEqual([
      { start: '2026-01-06T08:00:00.000Z', end: '2026-01-06T13:00:00.000Z' },
      { start: '2026-01-07T05:00:00.000Z', end: '2026-01-07T10:00:00.000Z' },
      { start: '2026-01-07T10:00:00.000Z', end: '2026-01-07T15:00:00.000Z' },
    ]);
    expect(week.week).toBe('2026-W02');
    expect(week.days.map((day: { entries: unknown[] }) => day.entries.length)).toEqual([0, 1, 0, 0, 0, 0, 0]);
  });

  await step('is handed over, brought back and billed once, by the tariff of its hand-over', async () => {
    const { inspector, coordinator } = village.by;
    await moveClock(server, '2026-01-06T06:00:00.000Z');
    await inspector.does('recordHandOver', { ...use, reading: '100', condition: 'GOOD' });
    await moveClock(server, '2026-01-06T06:30:00.000Z');
    const dearer = { assetId, ...hourly, member: birr('70') };
    expect(await coordinator.isRefused('setTariff', dearer)).toBe('TARIFF_NEEDS_NOTICE');
    await coordinator.doesApproved('setTariff', { assetId, ...hourly, member: birr('40') });
    await moveClock(server, '2026-01-06T08:00:00.000Z');
    expect(await inspector.isRefused('recordReturn', { ...use, reading: '99', condition: 'GOOD' })).toBe(
      'READING_FALLS',
    );
    const returned = await inspector.does(
      'recordReturn',
      { ...use, reading: '412.5', condition: 'GOOD' },
      'booking { status return { reading usedMinutes } bill { amount { amount } rate { amount } quantity { value unit } comparisons { basis cost { amount } } } }',
    );
    expect(returned.booking).toEqual({
      status: 'BILLED',
      return: { reading: '412.5', usedMinutes: 120 },
      bill: {
        amount: { amount: '100.00' },
        rate: { amount: '50' },
        quantity: { value: '2', unit: 'h' },
        comparisons: [{ basis: 'HIRE_RATE', cost: { amount: '180.00' } }],
      },
    });
    expect(await inspector.isRefused('billBooking', { bookingId })).toBe('ALREADY_BILLED');
    expect(await inspector.isRefused('recordReturn', { ...use, reading: '500', condition: 'GOOD' })).toBe('NOT_IN_USE');
  });

  await step('has its bill paid, which one officer enters and another confirms', async () => {
    expect(await pays(village.members[0]!)).toBe('100.00');
  });

  await step('has a statement of its utilisation and its cost recovery', async () => {
    const { treasurer } = village.by;
    const period = `statement(start: "${local(6, '00:00')}", end: "${local(7, '00:00')}")`;
    const energy = { assetId, category: 'ENERGY', variable: true, amount: birr('25') };
    await treasurer.does('recordAssetCost', energy);
    const { costId } = await treasurer.does('recordAssetCost', energy, 'costId');
    await treasurer.does('voidAssetCost', { costId, reason: 'Recorded twice' });
    expect(await treasurer.isRefused('voidAssetCost', { costId, reason: 'Again' })).toBe('COST_VOIDED');
    const { costs } = await asset(treasurer, 'costs(first: 9) { nodes { id voidedAt } }');
    expect(costs).toMatchObject({ nodes: [{ id: costId, voidedAt: expect.any(String) }, { voidedAt: null }] });
    const { statement } = await asset(
      treasurer,
      `${period} {
        utilisation { openHours usedHours usedByMembers utilisation availability noShows { k n } }
        costRecovery { income { amount } variableCosts { amount } depreciation { amount } recovery breakEvenPerHour }
        bookings uses
      }`,
    );
    expect(statement).toEqual({
      utilisation: {
        openHours: '10.000000',
        usedHours: '2.000000',
        usedByMembers: '2.000000',
        utilisation: '0.200000',
        availability: '1.000000',
        noShows: { k: 0, n: 1 },
      },
      costRecovery: {
        income: { amount: '100.00' },
        variableCosts: { amount: '25.00' },
        depreciation: { amount: '1.00' },
        recovery: '3.846154',
        breakEvenPerHour: '13.000000',
      },
      bookings: 1,
      uses: 1,
    });
    expect(await asset(village.members[2]!.by, `${period} { uses }`)).toEqual({ statement: null });
  });

  await step('distributes its surplus to its shareholders', async () => {
    const { treasurer, approver } = village.by;
    const proposed = await treasurer.does('proposeDistribution', { actionId: assetId }, proposals);
    expect(await treasurer.isRefused('decide', verdict(proposed))).toBe('SAME_PERSON');
    await approver.does('decide', verdict(proposed));
    const shown = await asset(approver, 'distributions { status surplus { amount } }');
    expect(shown.distributions).toEqual([{ status: 'APPROVED', surplus: { amount: '75.00' } }]);
    const { by, enterpriseId } = village.members[0]!;
    const account = `query ($partyId: ID!) {
      memberStatement(partyId: $partyId, first: 10) { nodes { kind amount { amount } } }
    }`;
    const lines = await eventually(
      async () => (await by.ask(account, { partyId: enterpriseId })).memberStatement.nodes,
      (nodes) => nodes.length > 4,
    );
    expect(lines.at(-1).kind).toBe('CREDIT');
    expect(Math.abs(Number(lines.at(-1).amount.amount))).toBeCloseTo(75 * 0.6, 1);
  });

  await step('shows in the member’s savings and reliability', async () => {
    const { by, enterpriseId } = village.members[0]!;
    by.token = village.by.approver.token;
    const { savings, reliability } = await by.ask(
      `query ($enterpriseId: ID!) {
        savings(enterpriseId: $enterpriseId) {
          basis class realised { n baselineCost { amount } jointCost { amount } saving { amount } }
        }
        reliability(enterpriseId: $enterpriseId) { status n }
      }`,
      { enterpriseId },
    );
    const alone = { amount: '180.00' };
    const together = { amount: '100.00' };
    const saving = { amount: '80.00' };
    const realised = { n: 1, baselineCost: alone, jointCost: together, saving };
    expect(savings).toMatchObject([{ basis: 'HIRE_RATE', class: 'HARD', realised }]);
    expect(reliability.status).toBe('PUBLISHED');
    expect(reliability.n).toBeGreaterThanOrEqual(3);
  });

  await step('still shows the billed booking after a restart', async () => {
    const { directory } = server;
    await server.stop();
    server = await SpawnedServer.here(directory);
    const member = await Client.of(server, 'delegate0@village', 'village');
    const { myBookings } = await member.ask('query { myBookings(first: 5) { nodes { id status } } }');
    expect(myBookings.nodes).toEqual([{ id: bookingId, status: 'BILLED' }]);
  });
});
