import { SpawnedServer } from '../../support/harness/spawned-server';
import { birr, evidence, found, type Village } from '../../support/scenes/village';
import {
  accessRules,
  hourly,
  local,
  ofAsset,
  personOf,
  press,
  pressInService,
  slot,
} from '../../support/scenes/workshop';

const noHint = /node_modules|\n +at |SQLITE|TypeError|undefined|\[object/;

describe('Bad input about shared assets', () => {
  let server: SpawnedServer;
  let village: Village;
  let other: Village;
  let assetId: string;
  let custodian: string;

  beforeAll(async () => {
    server = await SpawnedServer.here();
    village = await found(server, 'village', 2);
    other = await found(server, 'otherplace', 1);
    assetId = await pressInService(village, { quota: { period: 'DAY', minutes: 240 } });
    custodian = await personOf(village.by.inspector);
  });
  afterAll(() => server.discard());

  const wish = (over: object = {}) => ({
    assetId,
    enterpriseId: village.members[0]!.enterpriseId,
    ...slot(6, '09:00', '11:00'),
    ...over,
  });

  it.each<[string, object, string, string | null]>([
    ['an end before its start', slot(6, '11:00', '09:00'), 'ENDS_BEFORE_IT_STARTS', 'end'],
    ['no time at all', slot(6, '11:00', '11:00'), 'ENDS_BEFORE_IT_STARTS', 'end'],
    ['less than an hour', slot(6, '09:00', '09:59'), 'TOO_SHORT', 'end'],
    ['a hundred years', { start: local(6, '09:00'), end: '2126-01-06T09:00:00Z' }, 'TOO_LONG', 'end'],
    ['the year 2199', { start: '2199-12-31T06:00:00Z', end: '2199-12-31T08:00:00Z' }, 'TOO_FAR_AHEAD', 'start'],
    ['yesterday', slot(4, '09:00', '11:00'), 'IN_THE_PAST', 'start'],
    ['half a minute', { start: '2026-01-06T06:00:30Z' }, 'NOT_ON_THE_MINUTE', 'start'],
    ['a Sunday', slot(11, '09:00', '11:00'), 'OUTSIDE_OPENING_HOURS', 'start'],
    [
      'hours of another time zone',
      { start: '2026-01-06T16:00:00Z', end: '2026-01-06T18:00:00Z' },
      'OUTSIDE_OPENING_HOURS',
      'start',
    ],
    ['more than its quota', slot(6, '08:00', '13:00'), 'QUOTA_EXCEEDED', 'end'],
    ['an unknown asset', { assetId: 'asset_nowhere' }, 'NOT_FOUND', 'assetId'],
    ['an unknown enterprise', { enterpriseId: 'enterprise_nobody' }, 'NOT_FOUND', 'enterpriseId'],
    ['an id that can be none', { assetId: '../../etc' }, 'INVALID_INPUT', 'assetId'],
    ['an over-long purpose', { purpose: 'x'.repeat(201) }, 'INVALID_INPUT', 'purpose'],
    ['a booking that was never displaced', { insteadOf: 'booking_nowhere' }, 'NOT_DISPLACED', 'insteadOf'],
  ])('is refused, naming the field: a booking of %s', async (_what, over, code, path) => {
    const { userErrors } = await village.members[0]!.by.say('requestBooking', wish(over));
    expect(userErrors).toEqual([{ code, message: expect.not.stringMatching(noHint), path }]);
  });

  it.each<[string, object, string, string]>([
    ['every no week', { interval: 0 }, 'INVALID_INPUT', 'interval'],
    ['a hundred years', { lastAt: '2126-01-06T09:00:00Z' }, 'TOO_FAR_AHEAD', 'lastAt'],
    ['an end before its start', { lastAt: local(5, '12:00') }, 'ENDS_BEFORE_IT_STARTS', 'lastAt'],
  ])('is refused, naming the field: a series of %s', async (_what, over, code, path) => {
    const series = { ...wish(), every: 'WEEK', onConflict: 'REFUSE', ...over };
    const { userErrors } = await village.members[0]!.by.say('requestRecurringBooking', series);
    expect(userErrors).toEqual([{ code, message: expect.not.stringMatching(noHint), path }]);
  });

  it.each<[string, object, string, string | null]>([
    ['an unknown time zone', { timeZone: 'Atlantis/Capital' }, 'UNKNOWN_TIME_ZONE', 'timeZone'],
    ['an unknown cluster', { clusterId: 'cluster_nowhere' }, 'NOT_FOUND', 'clusterId'],
    ['no custodian', { custodians: [] }, 'INVALID_INPUT', 'custodians'],
    ['an owner without a name', { owner: { kind: 'INSTITUTION' } }, 'INVALID_INPUT', 'owner.kind'],
    ['an owner too many', { owner: { kind: 'ASSOCIATION', name: 'Chamber' } }, 'INVALID_INPUT', 'owner.kind'],
    ['shareholders without shares', { owner: { kind: 'SHAREHOLDERS' } }, 'SHARE_CAPITAL_NEEDED', 'shareCapital'],
    [
      'a minimum above its maximum',
      { rules: { ...accessRules, minimumMinutes: 601 } },
      'ACCESS_RULES_CONTRADICT',
      'rules.minimumMinutes',
    ],
    [
      'an opening that ends before it begins',
      { rules: { ...accessRules, openingHours: [{ weekday: 'MO', start: '18:00', end: '08:00' }] } },
      'ACCESS_RULES_CONTRADICT',
      'rules.openingHours.0',
    ],
    [
      'a time of day that is none',
      { rules: { ...accessRules, openingHours: [{ weekday: 'MO', start: '25:00', end: '26:00' }] } },
      'INVALID_INPUT',
      'rules.openingHours.0.start',
    ],
    [
      'a late release that counts more than a kept one',
      { rules: { ...accessRules, lateReleaseOutcome: '1.5' } },
      'INVALID_INPUT',
      'rules.lateReleaseOutcome',
    ],
  ])('is refused, naming the field: an asset with %s', async (_what, over, code, path) => {
    const { userErrors } = await village.by.coordinator.say('registerAsset', { ...press(village, custodian), ...over });
    expect(userErrors[0]).toEqual({ code, message: expect.not.stringMatching(noHint), path });
  });

  it.each<[string, object, string, string]>([
    ['another currency', { member: { amount: '50', currency: 'XOF' } }, 'WRONG_CURRENCY', 'member'],
    ['a price of nothing', { member: birr('0') }, 'INVALID_INPUT', 'member'],
    ['a meter that is not there', { basis: 'METER' }, 'NO_METER', 'basis'],
    ['a start in the past', { startsAt: local(1, '00:00') }, 'TARIFF_IN_THE_PAST', 'startsAt'],
  ])('is refused, naming the field: a tariff of %s', async (_what, over, code, path) => {
    const { userErrors } = await village.by.coordinator.say('setTariff', { assetId, ...hourly, ...over });
    expect(userErrors[0]).toMatchObject({ code, path });
  });

  it('is refused if its sender lacks the role or mandate', async () => {
    const [first, second] = village.members;
    const { coordinator, inspector, agent, treasurer } = village.by;
    expect(await first!.by.isRefused('requestBooking', wish({ enterpriseId: second!.enterpriseId }))).toBe(
      'NO_MANDATE',
    );
    expect(await agent.isRefused('requestBooking', wish({ evidence }))).toBe('NO_MANDATE');
    expect(await coordinator.isRefused('requestBooking', wish())).toBe('EVIDENCE_NEEDED');
    expect(
      await treasurer.isRefused('reportDowntime', { assetId, expectedEndAt: local(7, '09:00'), cause: 'OTHER' }),
    ).toBe('NOT_PERMITTED');
    expect(await inspector.isRefused('setTariff', { assetId, ...hourly })).toBe('NOT_PERMITTED');
  });

  it('creates no booking from a request that an officer enters for a member, until it is confirmed', async () => {
    const paper = { ...wish({ evidence }), ...slot(9, '09:00', '11:00') };
    expect((await village.by.coordinator.does('requestBooking', paper, 'bookingId')).bookingId).toBeNull();
  });

  it('is refused if it reuses the idempotency key of a booking for another slot, and the first booking stays', async () => {
    const { by } = village.members[0]!;
    const mine = wish({ ...slot(7, '14:00', '15:00'), idempotencyKey: 'one-hour' });
    const first = await by.does('requestBooking', mine, 'bookingId');
    expect((await by.does('requestBooking', mine, 'bookingId')).bookingId).toBe(first.bookingId);
    expect(await by.isRefused('requestBooking', { ...mine, ...slot(7, '15:00', '16:00') })).toBe(
      'IDEMPOTENCY_KEY_REUSED',
    );
  });

  it('is refused if it withdraws a pledge that is already withdrawn, or distributes a surplus that does not exist', async () => {
    const { coordinator, treasurer } = village.by;
    const assetId = await pressInService(village);
    await coordinator.does('openFunding', { actionId: assetId, target: birr('500'), closesAt: '2026-02-01T00:00:00Z' });
    const { by, enterpriseId } = village.members[0]!;
    await by.does('pledge', { actionId: assetId, enterpriseId, amount: birr('10') }, 'pledgeId');
    await by.does('withdrawPledge', { actionId: assetId, enterpriseId });
    expect(await by.isRefused('withdrawPledge', { actionId: assetId, enterpriseId })).toBe('NOT_FOUND');
    expect(await treasurer.isRefused('proposeDistribution', { actionId: assetId })).toBe('NOTHING_TO_SHARE_OF');
  });

  describe('in queries', () => {
    const reason = async (selection: string) => {
      const { by } = village.members[0]!;
      const { body } = await by.send(ofAsset(selection), { id: assetId });
      return body.errors?.[0].extensions;
    };

    it.each<[string, string, string]>([
      [
        'a span that ends before it begins',
        `calendar(start: "${local(8, '00:00')}", end: "${local(7, '00:00')}") { of }`,
        'end',
      ],
      ['a calendar of a year', 'calendar(start: "2026-01-01T00:00:00Z", end: "2027-01-01T00:00:00Z") { of }', 'end'],
      [
        'a statement of ten years',
        'statement(start: "2026-01-01T00:00:00Z", end: "2036-01-01T00:00:00Z") { uses }',
        'end',
      ],
      ['a day that there is not', 'day(date: "2026-02-30") { date }', 'date'],
      ['a day beyond what a calendar can do', 'day(date: "9999-12-31") { date }', 'date'],
      ['a week beyond it', 'week(date: "9999-12-31") { week }', 'date'],
      ['a week before it', 'week(date: "0000-01-01") { week }', 'date'],
      ['a date that is none', 'week(date: "next week") { week }', 'date'],
      [
        'slots of no length',
        `freeSlots(start: "${local(7, '00:00')}", end: "${local(8, '00:00')}", minutes: 0, first: 1) { start }`,
        'minutes',
      ],
      ['more bookings than a page has', 'bookings(first: 101) { nodes { id } }', 'first'],
    ])('is refused, naming the argument: %s', async (_what, selection, field) => {
      expect(await reason(selection)).toMatchObject({ code: 'BAD_USER_INPUT', field });
    });

    it('is refused before it runs if the query asks for too many fields', async () => {
      const much = `query { sharedAssets(first: 100) { nodes { bookings(first: 100) { nodes { id } } } } }`;
      const { status, body } = await village.by.coordinator.send(much);
      expect([status, body.errors[0].extensions.code]).toEqual([400, 'GRAPHQL_VALIDATION_FAILED']);
    });

    it('gets the same answer for an asset of another association as for an unknown one', async () => {
      const ask = async (association: string, id: string) => {
        const { body } = await other.by.coordinator.send(ofAsset('title'), { id }, { association });
        return {
          ...body,
          errors: body.errors?.map(({ extensions: { code } }: { extensions: { code: string } }) => code),
        };
      };
      expect(await ask('otherplace', assetId)).toEqual(await ask('otherplace', 'asset_nowhere'));
      expect(await ask('village', assetId)).toEqual(await ask('nowhere', assetId));
    });
  });
});
