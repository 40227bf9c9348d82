import { Temporal } from 'temporal-polyfill';
import { instant, type Instant } from '@jointly/kernel';
import { localTime } from '../../../parts/time-zone';
import { listOccurrences } from './recurrence';
import type { Recurrence, Slot } from '../events/schemas';

const most = 300;

/** The starts of a series in Berlin whose bookings take an hour. */
function startsOf(
  first: string,
  lastAt: string,
  recurrence: Pick<Recurrence, 'every' | 'interval'>,
): Instant[] | string {
  const start = instant(first);
  const end = instant(Date.parse(start) + 3_600_000);
  const slots = listOccurrences({ start, end, lastAt: instant(lastAt), ...recurrence }, 'Europe/Berlin', most);
  return 'code' in slots ? slots.code : slots.map((slot) => slot.start);
}

const berlin = (day: string, hour: number): Instant =>
  instant(Temporal.PlainDateTime.from(day).add({ hours: hour }).toZonedDateTime('Europe/Berlin').epochMilliseconds);

describe('a series of bookings', () => {
  it.each([
    ['forward', '2026-03-24T08:00Z', '2026-03-31T07:00Z'],
    ['back', '2026-10-20T07:00Z', '2026-10-27T08:00Z'],
  ])('keeps its time of day when the clocks go %s', (_way, first, next) => {
    expect(startsOf(first, next, { every: 'WEEK' })).toEqual([first, next].map(instant));
  });

  it.each([
    ['forward', '2026-03-27'],
    ['back', '2026-10-23'],
  ])('ends at 06:00 every night when the clocks go %s, and never collides with itself', (_way, day) => {
    const [start, end] = [22, 30].map((hour) => berlin(day, hour)) as [Instant, Instant];
    const lastAt = berlin(day, 70);
    const nights = listOccurrences({ start, end, lastAt, every: 'DAY' }, 'Europe/Berlin', most) as Slot[];
    expect(nights.map((night) => localTime(night.end, 'Europe/Berlin').hour)).toEqual([6, 6, 6]);
    const from = berlin(day, 0);
    const until = berlin(day, 24);
    const days = listOccurrences({ start: from, end: until, lastAt, every: 'DAY' }, 'Europe/Berlin', most) as Slot[];
    expect(days.slice(1).map(({ start: next }) => next)).toEqual(days.slice(0, -1).map((day) => day.end));
  });

  it('begins at 03:30 instead of 02:30 on the night when the clocks go forward', () => {
    const nights = ['2026-03-28T01:30Z', '2026-03-29T01:30Z', '2026-03-30T00:30Z'];
    expect(startsOf(nights[0]!, nights[2]!, { every: 'DAY' })).toEqual(nights.map(instant));
  });

  it('uses the first 02:30 on the night when the clocks go back, unless it starts at the second', () => {
    const second = ['2026-10-25T01:30Z', '2026-10-26T01:30Z'];
    expect(startsOf(second[0]!, second[1]!, { every: 'DAY' })).toEqual(second.map(instant));
    const first = ['2026-10-24T00:30Z', '2026-10-25T00:30Z'];
    expect(startsOf(first[0]!, first[1]!, { every: 'DAY' })).toEqual(first.map(instant));
  });

  it('skips every other week if its interval is two weeks', () => {
    const starts = ['2026-05-05T08:00Z', '2026-05-19T08:00Z'];
    expect(startsOf(starts[0]!, '2026-06-01T00:00Z', { every: 'WEEK', interval: 2 })).toEqual(starts.map(instant));
  });

  it('uses the last day of shorter months if it recurs on the 31st', () => {
    const starts = ['2026-01-31T08:00Z', '2026-02-28T08:00Z', '2026-03-31T07:00Z'];
    expect(startsOf(starts[0]!, starts[2]!, { every: 'MONTH' })).toEqual(starts.map(instant));
  });

  it('is limited in its number of bookings', () => {
    const first = '2026-01-01T08:00Z';
    expect(startsOf(first, '2026-10-27T08:00Z', { every: 'DAY' })).toHaveLength(most);
    expect(startsOf(first, '2026-10-28T08:00Z', { every: 'DAY' })).toBe('TOO_MANY_OCCURRENCES');
    expect(startsOf('0000-01-01T08:00Z', first, { every: 'DAY' })).toBe('TOO_MANY_OCCURRENCES');
  });
});
