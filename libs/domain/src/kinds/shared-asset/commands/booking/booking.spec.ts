import { later, type EnterpriseId, type Instant, type JsonObject } from '@jointly/kernel';
import { EndMembership } from '../../../../parties/enterprise/commands';
import {
  AssetStory,
  cda,
  coordinator,
  custodian,
  delegateOf,
  idIn,
  january,
  memberId,
  monday,
  paper,
  filterPressId,
} from '../../../../testing';
import { ReleaseBooking, RequestBooking } from '..';

const first = memberId(1);
const second = memberId(2);
const outsider = 'enterprise_outsider' as EnterpriseId;
const hour = 3_600_000;

const asks = (story: AssetStory, start: Instant, end: Instant, enterpriseId = second, more: JsonObject = {}) =>
  story.tries(RequestBooking, { enterpriseId, start, end, ...more }, delegateOf(enterpriseId));

const codeFor = (story: AssetStory, start: Instant, end: Instant) => asks(story, start, end).refusal?.code;

describe('a booking', () => {
  it('is confirmed at once if it needs no approval, with its expected cost', () => {
    const story = new AssetStory();
    const id = story.book(1, monday('10:00'), monday('12:00'));
    expect(story.booking(id)).toMatchObject({
      status: 'CONFIRMED',
      member: true,
      expectedCharge: { minor: 400_00 },
      noShowAt: monday('10:30'),
    });
  });

  it('is refused for a time that is taken, with the next free slots in the asset’s time zone', () => {
    const story = new AssetStory();
    story.book(1, monday('10:00'), monday('12:00'));
    expect(asks(story, monday('11:00'), monday('13:00')).refusal).toMatchObject({
      code: 'SLOT_TAKEN',
      message:
        'The asset is taken at that time. Free next: 2026-01-05 15:00–17:00, 2026-01-05 17:00–19:00, 2026-01-05 19:00–21:00 (Africa/Addis_Ababa).',
    });
  });

  it('is refused for a time that the same enterprise has already booked, with a message that says so', () => {
    const story = new AssetStory();
    story.book(2, monday('10:00'), monday('12:00'));
    expect(asks(story, monday('11:00'), monday('13:00')).refusal).toMatchObject({
      code: 'SLOT_IS_YOURS',
      message: expect.stringMatching(/^Your enterprise has booked .* Free next: 2026-01-05 15:00/),
    });
  });

  it('can begin when the one before it ends', () => {
    const story = new AssetStory();
    story.book(1, monday('10:00'), monday('12:00'));
    expect(codeFor(story, monday('12:00'), monday('13:00'))).toBeUndefined();
    expect(codeFor(story, monday('09:00'), monday('10:00'))).toBeUndefined();
  });

  it.each<[string, Instant, Instant, string]>([
    ['that ends before it starts', monday('12:00'), monday('11:00'), 'ENDS_BEFORE_IT_STARTS'],
    ['of no length', monday('12:00'), monday('12:00'), 'ENDS_BEFORE_IT_STARTS'],
    ['in the past', monday('07:00'), monday('09:00'), 'IN_THE_PAST'],
    ['that is too short', monday('12:00'), monday('12:59'), 'TOO_SHORT'],
    ['that is too long', monday('12:00'), later(monday('12:01'), 24 * hour), 'TOO_LONG'],
    [
      'that is too far ahead',
      later(monday('08:01'), 90 * 24 * hour),
      later(monday('10:00'), 90 * 24 * hour),
      'TOO_FAR_AHEAD',
    ],
    ['between two minutes', later(monday('12:00'), 1), monday('14:00'), 'NOT_ON_THE_MINUTE'],
  ])('is refused for a time %s', (_what, start, end, code) => {
    expect(codeFor(new AssetStory(), start, end)).toBe(code);
  });

  it('can begin now, and be as short, as long and as far ahead as the rules allow', () => {
    const story = new AssetStory();
    expect(codeFor(story, monday('08:00'), monday('09:00'))).toBeUndefined();
    const farthest = later(monday('08:00'), 90 * 24 * hour);
    expect(codeFor(story, farthest, later(farthest, 24 * hour))).toBeUndefined();
  });

  it('is refused outside the opening hours', () => {
    const story = new AssetStory({ rules: { openingHours: [{ weekday: 'MO', start: '12:00', end: '18:00' }] } });
    expect(codeFor(story, monday('08:00'), monday('10:00'))).toBe('OUTSIDE_OPENING_HOURS');
    expect(codeFor(story, monday('09:00'), monday('15:00'))).toBeUndefined();
  });

  it('is refused until the asset is commissioned', () => {
    expect(codeFor(new AssetStory({ until: 'ACQUIRED' }), monday('10:00'), monday('11:00'))).toBe(
      'ASSET_NOT_AVAILABLE',
    );
  });

  it('is refused while maintenance is due', () => {
    const story = new AssetStory().tell(
      { type: 'MaintenancePlanSet', data: { assetId: filterPressId, everyDays: 30, lastDoneAt: monday('08:00') } },
      { type: 'MaintenanceFellDue', data: { assetId: filterPressId, cause: 'METER' } },
    );
    expect(codeFor(story, monday('10:00'), monday('11:00'))).toBe('MAINTENANCE_DUE');
  });

  it('is refused during a downtime, and at any time while a downtime overruns', () => {
    const down = { downtimeId: 'downtime_1', start: monday('08:00'), expectedEndAt: monday('12:00') };
    const story = new AssetStory().tell({
      type: 'DowntimeReported',
      data: { assetId: filterPressId, ...down, cause: 'BREAKDOWN', reportedBy: custodian },
    });
    expect(codeFor(story, monday('11:00'), monday('13:00'))).toBe('SLOT_TAKEN');
    expect(codeFor(story, monday('12:00'), monday('13:00'))).toBeUndefined();
    story.at(monday('12:00'));
    expect(codeFor(story, monday('15:00'), monday('16:00'))).toBe('OUT_OF_SERVICE');
  });

  it('is refused to a non-member, unless the asset’s rules admit non-members', () => {
    const closed = new AssetStory();
    closed.admit(outsider);
    expect(asks(closed, monday('10:00'), monday('11:00'), outsider).refusal?.code).toBe('NOT_A_MEMBER');
    const open = new AssetStory({ rules: { nonMembers: true } });
    open.admit(outsider);
    expect(asks(open, monday('10:00'), monday('11:00'), outsider).events[0]?.data).toMatchObject({
      member: false,
      expectedCharge: { minor: 300_00 },
    });
  });

  it('is refused unless the enterprise’s delegate requests it, or a coordinator with its signed consent', () => {
    const story = new AssetStory();
    const wish = { enterpriseId: first, start: monday('10:00'), end: monday('11:00') };
    expect(story.tries(RequestBooking, wish, delegateOf(second)).refusal?.code).toBe('NO_MANDATE');
    expect(story.tries(RequestBooking, wish, cda).refusal?.code).toBe('NO_MANDATE');
    expect(story.tries(RequestBooking, wish, coordinator).refusal?.code).toBe('EVIDENCE_NEEDED');
    const { events } = story.does(RequestBooking, { ...wish, evidence: paper }, coordinator);
    expect(events).toMatchObject([{ type: 'WordRecorded', data: { command: 'RequestBooking', evidence: paper } }]);
  });

  it('is refused as a replacement unless it replaces a displaced booking of the same enterprise', () => {
    const story = new AssetStory();
    const id = story.book(1, monday('10:00'), monday('11:00'));
    const instead = { insteadOf: id };
    expect(asks(story, monday('12:00'), monday('13:00'), first, instead).refusal?.code).toBe('NOT_DISPLACED');
    const lost = { assetId: filterPressId, bookingId: id, enterpriseId: first, cause: 'DOWNTIME', alternatives: [] };
    story.tell({ type: 'BookingDisplaced', data: lost });
    expect(asks(story, monday('12:00'), monday('13:00'), second, instead).refusal?.code).toBe('NOT_DISPLACED');
    expect(asks(story, monday('12:00'), monday('13:00'), first, instead).events[0]?.data).toMatchObject(instead);
  });
});

describe('the booking quota of an asset', () => {
  const twoHours = () => new AssetStory({ rules: { quota: { period: 'DAY', minutes: 120 } } });

  it('counts each enterprise’s booked time per day, in the asset’s time zone', () => {
    const story = twoHours();
    story.book(2, monday('19:00'), monday('21:00'));
    expect(codeFor(story, monday('10:00'), monday('11:00'))).toBe('QUOTA_EXCEEDED');
    expect(codeFor(story, monday('21:00'), monday('23:00'))).toBeUndefined();
    expect(asks(story, monday('10:00'), monday('11:00'), first).refusal).toBeUndefined();
  });

  it('names the remaining minutes when it refuses a booking', () => {
    const story = twoHours();
    story.book(2, monday('10:00'), monday('11:00'));
    expect(asks(story, monday('12:00'), monday('14:00')).refusal?.message).toContain('has 60 left');
  });

  it('is freed when a booking is released, but stays used up after a no-show', () => {
    const story = twoHours();
    const id = story.book(2, monday('10:00'), monday('12:00'));
    story.does(ReleaseBooking, { bookingId: id, enterpriseId: second }, delegateOf(second));
    story.book(2, monday('12:00'), monday('14:00'));
    story.at(monday('13:00'));
    expect(story.types()).toContain('BookingMissed');
    expect(codeFor(story, monday('15:00'), monday('16:00'))).toBe('QUOTA_EXCEEDED');
  });
});

describe('a weekly booking quota', () => {
  it('splits a booking over Sunday midnight between the two weeks', () => {
    const story = new AssetStory({ rules: { quota: { period: 'WEEK', minutes: 240 } } });
    // Sunday 22:00 to Monday 02:00 in Addis Ababa.
    expect(codeFor(story, january(11, '19:00'), january(11, '23:00'))).toBeUndefined();
    expect(codeFor(story, january(12, '05:00'), january(12, '08:00'))).toBe('QUOTA_EXCEEDED');
    expect(codeFor(story, january(12, '05:00'), january(12, '07:00'))).toBeUndefined();
  });
});

describe('a released slot', () => {
  it('skips a waiting member that has left, and is held for the next in line', () => {
    const story = new AssetStory();
    const taken = story.book(1, monday('10:00'), monday('12:00'));
    const waits = (enterpriseId: EnterpriseId) =>
      idIn(asks(story, monday('10:00'), monday('12:00'), enterpriseId, { orWait: true }), 'bookingId');
    const waiting = [waits(second), waits(memberId(3))];
    story.does(EndMembership, { enterpriseId: second, reason: 'Moved.' });
    story.tries(ReleaseBooking, { enterpriseId: first, bookingId: taken }, delegateOf(first));
    // Its place in the queue ended with its membership.
    expect(waiting.map((id) => story.booking(id)?.status)).toEqual([undefined, 'HELD']);
  });
});
