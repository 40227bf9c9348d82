import { days, instant, later, type JsonObject } from '@jointly/kernel';
import { AssetStory, delegateOf, memberId, monday } from '../../../../testing';
import { ReleaseBooking, RequestRecurringBooking } from '..';
import type { Recurrence } from '../../events/schemas';

const first = memberId(1);

const asks = (
  story: AssetStory,
  recurrence: Recurrence,
  more: { onConflict?: 'REFUSE' | 'SKIP' } & JsonObject = {},
) => {
  const slot = { start: monday('10:00'), end: monday('12:00') };
  const series = { enterpriseId: first, ...slot, ...recurrence, onConflict: 'REFUSE' as const, ...more };
  return story.tries(RequestRecurringBooking, series, delegateOf(first));
};

const at = (day: string, time = '10:00') => instant(`2026-01-${day}T${time}:00Z`);

/** From Monday, 5 January on. */
const daily = (times: number): Recurrence => ({ every: 'DAY', lastAt: later(at('05'), days(times - 1)) });
const weekly = (times: number): Recurrence => ({ every: 'WEEK', lastAt: later(at('05'), days(7 * (times - 1))) });

describe('a series of bookings', () => {
  it('creates and confirms an ordinary booking for each date', () => {
    const { events } = asks(new AssetStory(), weekly(3));
    expect(events.map(({ type }) => type)).toEqual([
      'RecurringBookingRequested',
      ...Array.from({ length: 3 }, () => ['BookingRequested', 'BookingConfirmed']).flat(),
    ]);
    const starts = events.filter(({ type }) => type === 'BookingRequested').map(({ data }) => data['start']);
    expect(starts).toEqual([at('05'), at('12'), at('19')]);
    expect(new Set(events.map(({ data }) => data['seriesId']).filter(Boolean)).size).toBe(1);
  });

  it('needs approval for each booking if the asset’s rules require approval', () => {
    const { events } = asks(new AssetStory({ rules: { approval: 'REQUIRED' } }), weekly(2));
    expect(events.map(({ type }) => type)).toEqual([
      'RecurringBookingRequested',
      'BookingRequested',
      'BookingRequested',
    ]);
  });

  it('is refused as a whole, and names each unavailable slot', () => {
    const story = new AssetStory({ rules: { openingHours: openAllDaysBut('WE') } });
    story.book(2, at('06', '11:00'), at('06', '13:00'));
    const { refusal, events } = asks(story, daily(4));
    expect(events).toEqual([]);
    expect(refusal).toMatchObject({
      code: 'SERIES_CONFLICTS',
      message:
        '2 of 4 bookings are not available: 2026-01-06 13:00–15:00 (slot taken), 2026-01-07 13:00–15:00 (outside opening hours). Change the series, or book the others with onConflict SKIP.',
    });
  });

  it('names at most ten unavailable slots, and counts the rest', () => {
    const { refusal } = asks(new AssetStory({ rules: { maximumMinutes: 60 } }), daily(13));
    expect(refusal?.message.match(/too long/g)).toHaveLength(10);
    expect(refusal?.message).toContain(' and 3 more');
  });

  it('skips unavailable slots on request, and lists them', () => {
    const story = new AssetStory();
    story.book(2, at('06', '11:00'), at('06', '13:00'));
    const { events } = asks(story, daily(3), { onConflict: 'SKIP' });
    expect(events[0]?.data).toMatchObject({
      booked: 2,
      skipped: [{ start: at('06'), end: at('06', '12:00'), code: 'SLOT_TAKEN' }],
    });
  });

  it('is refused if no slot is available', () => {
    const story = new AssetStory({ rules: { maximumMinutes: 60 } });
    expect(asks(story, daily(3), { onConflict: 'SKIP' }).refusal?.code).toBe('NO_OCCURRENCE_FREE');
  });

  it('skips its later bookings once the earlier ones have used up the quota', () => {
    const story = new AssetStory({ rules: { quota: { period: 'WEEK', minutes: 240 } } });
    const { events } = asks(story, daily(4), { onConflict: 'SKIP' });
    const skipped = events[0]?.data['skipped'] as readonly { code: string }[];
    expect(skipped.map(({ code }) => code)).toEqual(['QUOTA_EXCEEDED', 'QUOTA_EXCEEDED']);
  });

  it('can’t reach further ahead than the asset’s rules allow', () => {
    expect(asks(new AssetStory(), weekly(14)).refusal).toMatchObject({ code: 'TOO_FAR_AHEAD', field: 'lastAt' });
    expect(asks(new AssetStory(), { every: 'WEEK' }).events[0]?.data).toMatchObject({ booked: 13, skipped: [] });
  });

  it('is refused if it has too many bookings to be stored in one write', () => {
    const far = () => new AssetStory({ rules: { horizonDays: 1000 } });
    expect(asks(far(), daily(300)).refusal).toBeUndefined();
    expect(asks(far(), daily(300), { purpose: 'x'.repeat(200) }).refusal?.code).toBe('TOO_MANY_OCCURRENCES');
  });

  it('can’t overlap itself', () => {
    const { refusal } = asks(new AssetStory({ rules: { maximumMinutes: 3000 } }), daily(3), { end: at('06', '12:00') });
    expect(refusal?.message).toContain(
      '1 of 3 bookings are not available: 2026-01-06 13:00–2026-01-07 15:00 (slot taken)',
    );
  });

  it('is refused if it ends before it begins', () => {
    expect(asks(new AssetStory(), daily(0)).refusal).toMatchObject({ code: 'ENDS_BEFORE_IT_STARTS', field: 'lastAt' });
  });

  it('can be released from any one of its bookings onwards', () => {
    const story = new AssetStory();
    const { events } = asks(story, weekly(3));
    const [one, two, three] = events.filter(({ type }) => type === 'BookingRequested').map(({ data }) => data);
    const release = ({ bookingId }: JsonObject = {}, enterpriseId = first) =>
      story.tries(
        ReleaseBooking,
        { bookingId: bookingId as string, enterpriseId, andFollowing: true },
        delegateOf(enterpriseId),
      );
    expect(release(two, memberId(2)).refusal?.code).toBe('NOT_FOUND');
    expect(release(two).events.map(({ type }) => type)).toEqual([
      'SeriesReleased',
      'BookingReleased',
      'BookingReleased',
    ]);
    expect(release(three).refusal?.code).toBe('NOT_RELEASABLE');
    expect(story.booking(one!['bookingId'] as string)?.status).toBe('CONFIRMED');
  });

  it('records the reason and the consent of a release once for all its bookings', () => {
    const story = new AssetStory({ rules: { horizonDays: 1000 } });
    const { events } = asks(story, daily(30));
    const bookingId = events.find(({ type }) => type === 'BookingRequested')!.data['bookingId'] as string;
    const given = { bookingId, andFollowing: true, enterpriseId: first, reason: '€'.repeat(1000) };
    const released = story.does(ReleaseBooking, given, delegateOf(first)).events;
    const series = released.find(({ type }) => type === 'SeriesReleased');
    expect(series?.data).toMatchObject({ released: 30, reason: given.reason, consent: { how: 'DELEGATE' } });
    const each = released.filter(({ type }) => type === 'BookingReleased').map(({ data }) => Object.keys(data).sort());
    expect(each).toHaveLength(30);
    expect([...new Set(each.flat())].sort()).toEqual(['assetId', 'bookingId', 'enterpriseId', 'late', 'seriesId']);
  });
});

const openAllDaysBut = (closed: string) =>
  (['MO', 'TU', 'WE', 'TH', 'FR', 'SA', 'SU'] as const)
    .filter((weekday) => weekday !== closed)
    .map((weekday) => ({ weekday, start: '00:00', end: '24:00' }));
