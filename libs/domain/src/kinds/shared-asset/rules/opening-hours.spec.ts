import { range } from 'es-toolkit';
import { Temporal } from 'temporal-polyfill';
import { instant } from '@jointly/kernel';
import { easyRules } from '../../../testing';
import { quotaParts, slotText } from './local-time';
import { isOpen, openings } from './opening-hours';
import type { Opening, Slot } from '../events/schemas';
import type { Weekday } from '../events/enums';

const slot = (start: string, end: string): Slot => ({ start: instant(start), end: instant(end) });

const open = (timeZone: string, ...openingHours: readonly Opening[]) => ({
  timeZone,
  rules: { ...easyRules, openingHours: [...openingHours] },
});

const on = (weekday: Weekday, start: string, end: string): Opening => ({ weekday, start, end });

const everyDay = (start: string, end: string): Opening[] =>
  (['MO', 'TU', 'WE', 'TH', 'FR', 'SA', 'SU'] as const).map((weekday) => on(weekday, start, end));

describe('opening hours', () => {
  it('are those of the asset’s time zone', () => {
    const addis = open('Africa/Addis_Ababa', on('MO', '08:00', '18:00'));
    expect(isOpen(addis, slot('2026-01-05T05:00Z', '2026-01-05T15:00Z'))).toBe(true);
    expect(isOpen(addis, slot('2026-01-05T04:59Z', '2026-01-05T15:00Z'))).toBe(false);
    expect(isOpen(addis, slot('2026-01-05T05:00Z', '2026-01-05T15:01Z'))).toBe(false);
    expect(isOpen(addis, slot('2026-01-06T06:00Z', '2026-01-06T07:00Z'))).toBe(false);
  });

  it('continue across midnight, but not across a break', () => {
    const nights = open(
      'Europe/Berlin',
      on('MO', '20:00', '24:00'),
      on('TU', '00:00', '06:00'),
      on('TU', '07:00', '09:00'),
    );
    expect(isOpen(nights, slot('2026-01-05T20:00Z', '2026-01-06T05:00Z'))).toBe(true);
    expect(isOpen(nights, slot('2026-01-05T20:00Z', '2026-01-06T06:30Z'))).toBe(false);
  });

  it('are joined if they are adjacent, in any order', () => {
    const split = open('UTC', on('MO', '12:00', '18:00'), on('MO', '08:00', '12:00'));
    expect([...openings(split, slot('2026-01-05T00:00Z', '2026-01-06T00:00Z'))]).toEqual([
      slot('2026-01-05T08:00Z', '2026-01-05T18:00Z'),
    ]);
  });

  it('are unlimited if none are given', () => {
    expect(isOpen(open('Europe/Berlin'), slot('2026-01-05T00:13Z', '2026-02-05T00:17Z'))).toBe(true);
  });

  it('follow local time when the clocks change, so a night is an hour shorter or longer', () => {
    const berlin = open('Europe/Berlin', ...everyDay('00:00', '24:00'));
    const hoursOn = (day: Slot) => [...openings(berlin, day)].map(({ start, end }) => [start, end]);
    expect(hoursOn(slot('2026-03-28T23:00Z', '2026-03-29T22:00Z'))).toEqual([
      ['2026-03-28T23:00:00.000Z', '2026-03-29T22:00:00.000Z'],
    ]);
    const mornings = open('Europe/Berlin', ...everyDay('01:00', '04:00'));
    expect([...openings(mornings, slot('2026-03-29T00:00Z', '2026-03-29T12:00Z'))]).toEqual([
      slot('2026-03-29T00:00Z', '2026-03-29T02:00Z'),
    ]);
    expect([...openings(mornings, slot('2026-10-24T22:00Z', '2026-10-25T12:00Z'))]).toEqual([
      slot('2026-10-24T23:00Z', '2026-10-25T03:00Z'),
    ]);
  });

  it('begin after the clocks have changed if summer time skips their start', () => {
    const skipped = open('Europe/Berlin', ...everyDay('02:30', '05:00'));
    expect([...openings(skipped, slot('2026-03-29T00:00Z', '2026-03-29T12:00Z'))]).toEqual([
      slot('2026-03-29T01:30Z', '2026-03-29T03:00Z'),
    ]);
  });

  it('open at the first and close at the second occurrence of a time that repeats when the clocks go back', () => {
    const twice = open('Europe/Berlin', ...everyDay('02:15', '02:45'));
    expect([...openings(twice, slot('2026-10-24T22:00Z', '2026-10-25T12:00Z'))]).toEqual([
      slot('2026-10-25T00:15Z', '2026-10-25T01:45Z'),
    ]);
  });

  it('begin at the day’s first moment where its midnight doesn’t exist', () => {
    const santiago = open('America/Santiago', ...everyDay('00:00', '24:00'));
    expect([...openings(santiago, slot('2026-09-05T12:00Z', '2026-09-07T12:00Z'))]).toEqual([
      slot('2026-09-05T12:00Z', '2026-09-07T12:00Z'),
    ]);
  });
});

describe('a quota period', () => {
  it.each([
    ['DAY', '2026-01-05T21:30Z', '2026-01-06'],
    ['WEEK', '2026-01-05T00:00Z', '2026-W02'],
    ['WEEK', '2026-12-31T12:00Z', '2026-W53'],
    ['WEEK', '2027-01-02T12:00Z', '2026-W53'],
    ['MONTH', '2026-01-31T22:00Z', '2026-02'],
  ] as const)('is counted by %s, so %s falls in %s where clocks show UTC+3', (period, start, name) => {
    const minute = slot(start, start.replace(/0Z$/, '1Z'));
    expect(quotaParts(minute, { quota: { period, minutes: 60 } }, 'Africa/Addis_Ababa')).toEqual([
      { period: name, minutes: 1 },
    ]);
  });

  it('is not calculated for a booking if the asset has no quota', () => {
    expect(quotaParts(slot('2026-01-05T08:00Z', '2026-01-05T09:00Z'), {}, 'Africa/Addis_Ababa')).toEqual([]);
  });
});

describe('slotText', () => {
  it('names the end date only if the slot ends on another day', () => {
    expect(slotText(slot('2026-01-05T06:00Z', '2026-01-05T07:30Z'), 'Africa/Addis_Ababa')).toBe(
      '2026-01-05 09:00–10:30',
    );
    expect(slotText(slot('2026-01-05T19:00Z', '2026-01-05T23:00Z'), 'Africa/Addis_Ababa')).toBe(
      '2026-01-05 22:00–2026-01-06 02:00',
    );
  });
});

// In Santiago and Havana the clocks change at midnight, and on Lord Howe Island by half an hour.
it.each(['Europe/Berlin', 'America/Santiago', 'America/Havana', 'Australia/Lord_Howe'])(
  'Opening hours in the time zone %s begin and end at their local times throughout a year',
  (timeZone) => {
    const first = Temporal.PlainDate.from('2026-01-01');
    const at = (day: number, time: string, disambiguation: 'compatible' | 'later' = 'compatible') =>
      instant(
        first.add({ days: day }).toPlainDateTime(time).toZonedDateTime(timeZone, { disambiguation }).epochMilliseconds,
      );
    const year = { start: at(0, '00:00'), end: at(365, '00:00') };
    expect([...openings(open(timeZone, ...everyDay('00:30', '23:30')), year)]).toEqual(
      range(365).map((day) => ({ start: at(day, '00:30'), end: at(day, '23:30', 'later') })),
    );
  },
);
