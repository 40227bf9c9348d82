import { later, type DomainEvent } from '@jointly/kernel';
import { AssetStory, custodian, delegateOf, memberId, monday, filterPressId } from '../../../testing';
import { RequestBooking, ScheduleRun } from '../commands';
import { displaceBookings, withPromotions } from './freeing';

const hour = 3_600_000;
const morning = { start: monday('09:00'), end: monday('12:00') };

const aDay = () => {
  const story = new AssetStory({
    members: 4,
    rules: { openingHours: [{ weekday: 'MO', start: '11:00', end: '18:00' }] },
  });
  return {
    story,
    early: story.book(1, monday('09:00'), monday('10:00')),
    late: story.book(2, monday('10:00'), monday('11:00')),
  };
};

describe('taking an asset out of use', () => {
  it('displaces overlapping bookings, earliest first, and offers each another slot', () => {
    const { story, early, late } = aDay();
    story.book(3, monday('12:00'), monday('13:00'));
    const events = displaceBookings(story.asset, morning, story.world.now, 'MAINTENANCE', 'maintenance_1');
    expect(events).toEqual([
      displaced(early, 1, [monday('13:00'), monday('14:00')]),
      displaced(late, 2, [
        monday('14:00'),
        later(monday('08:00'), 7 * 24 * hour),
        later(monday('09:00'), 7 * 24 * hour),
      ]),
    ]);
  });

  const displaced = (bookingId: string, member: number, starts: readonly string[]) => {
    const alternatives: unknown = expect.arrayContaining(
      starts.map((start): unknown => expect.objectContaining({ start })),
    );
    const why = { cause: 'MAINTENANCE', causeId: 'maintenance_1', alternatives };
    return {
      type: 'BookingDisplaced',
      data: { assetId: filterPressId, bookingId, enterpriseId: memberId(member), ...why },
    };
  };

  it('keeps adjacent bookings and those in use', () => {
    const { story, early } = aDay();
    const used = {
      assetId: filterPressId,
      bookingId: early,
      enterpriseId: memberId(1),
      at: monday('09:00'),
      condition: 'GOOD',
    };
    story.at(monday('09:00')).tell({ type: 'AssetHandedOver', data: used });
    expect(
      displaceBookings(story.asset, { start: monday('09:00'), end: monday('10:00') }, monday('09:00'), 'DOWNTIME'),
    ).toEqual([]);
  });

  it('also displaces holds, and cancels runs', () => {
    const story = new AssetStory();
    const slot = { start: monday('09:00'), end: monday('10:00') };
    story.does(RequestBooking, { hold: true, enterpriseId: memberId(1), ...slot }, delegateOf(memberId(1)));
    const terms = { title: 'Trial', capacity: { value: '1', unit: 't' }, estimatedCost: { minor: 1, currency: 'ETB' } };
    const time = { start: monday('10:00'), end: monday('11:00'), joiningEndsAt: monday('10:00') };
    story.does(ScheduleRun, { ...terms, ...time, sharing: 'EQUAL' });
    expect(displaceBookings(story.asset, morning, story.world.now, 'DOWNTIME').map(({ type }) => type)).toEqual([
      'BookingDisplaced',
      'RunCancelled',
    ]);
  });

  it('offers no other slots if the asset is retired', () => {
    const { story } = aDay();
    const events = displaceBookings(story.asset, morning, story.world.now, 'RETIREMENT');
    expect(events.map(({ data }) => (data as { alternatives: unknown }).alternatives)).toEqual([[], []]);
  });

  it('frees the rest of a displaced booking’s time for the waitlist', () => {
    const story = new AssetStory();
    story.book(1, monday('09:00'), monday('14:00'));
    const slot = { enterpriseId: memberId(2), start: monday('12:00'), end: monday('13:00') };
    story.does(RequestBooking, { ...slot, orWait: true }, delegateOf(memberId(2)));
    const down = { downtimeId: 'downtime_1', start: monday('08:00'), expectedEndAt: monday('10:00') };
    const started: DomainEvent = {
      type: 'DowntimeReported',
      data: { assetId: filterPressId, ...down, cause: 'BREAKDOWN', reportedBy: custodian },
    };
    const events = [
      started as never,
      ...displaceBookings(story.asset, { start: down.start, end: down.expectedEndAt }, story.world.now, 'DOWNTIME'),
    ];
    expect(withPromotions(story.asset, events, story.world.now).map(({ type }) => type)).toEqual([
      'DowntimeReported',
      'BookingDisplaced',
      'BookingPromoted',
    ]);
  });
});
