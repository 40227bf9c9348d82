import * as fc from 'fast-check';
import { Type } from '@sinclair/typebox';
import { days, instant, instantSchema, isInstant, later, latest, wallClock } from './clock';
import { defineEvent } from '../events/event';
import { EventRegistry, InvalidEvent } from '../events/registry';
import { inputRefusals } from '../commands/ill-formed';

describe('An Instant', () => {
  test.each([
    ['2025-03-01', '2025-03-01T00:00:00.000Z'],
    ['2025-03-01T08:30Z', '2025-03-01T08:30:00.000Z'],
    ['2025-03-01T08:30:15.5+03:00', '2025-03-01T05:30:15.500Z'],
    ['2024-02-29T23:59:59.999Z', '2024-02-29T23:59:59.999Z'],
  ])('normalises %s to %s', (written, kept) => {
    expect(instant(written)).toBe(kept);
  });

  test.each([
    ['nonsense', 'soon'],
    ['a day that does not exist', '2025-02-30'],
    ['a day that does not exist, with a time', '2025-04-31T10:00:00Z'],
    ['an hour that does not exist', '2025-04-30T25:00:00Z'],
    ['a time without a zone, which every machine reads differently', '2025-03-01T08:30:00'],
    ['a way of writing that depends on the reader', '03/01/2025'],
    ['a year that would not sort as text', '+012025-01-01T00:00:00Z'],
    ['a number of milliseconds beyond the year 9999', 253_402_300_800_000],
    ['a number of milliseconds before the year 0', -62_167_219_200_001],
    ['no number', NaN],
  ])('can not be %s', (_, value) => {
    expect(() => instant(value)).toThrow(RangeError);
  });

  test('passes isInstant only in its canonical spelling', async () => {
    const time = fc.integer({ min: Date.UTC(1900, 0), max: Date.UTC(2201, 0) - 1 });
    await fc.assert(fc.property(time, (at) => isInstant(instant(at))));
    await fc.assert(fc.property(fc.string(), (text) => !isInstant(text)));
  });

  const dueAt = Type.Object({ dueAt: instantSchema });
  test.each([
    '2026-13-45T25:61:61.000Z',
    '2026-02-30T00:00:00.000Z',
    '2026-01-01T24:00:00.000Z',
    '2026-01-01T00:00:00Z',
    '2026-01-01',
    '+010000-01-01T00:00:00.000Z',
    '-000001-01-01T00:00:00.000Z',
    '0000-01-01T00:00:00.000Z',
    '1899-12-31T23:59:59.999Z',
    '2201-01-01T00:00:00.000Z',
  ])('written as %s is refused in a command’s input and in an event', (text) => {
    const Due = defineEvent('Due', '.', dueAt.properties);
    expect(inputRefusals(dueAt, { dueAt: text })).toMatchObject([{ code: 'INVALID_INPUT', field: 'dueAt' }]);
    expect(() => new EventRegistry([Due]).validate({ type: 'Due', data: { dueAt: text } })).toThrow(InvalidEvent);
    expect(inputRefusals(dueAt, { dueAt: '2026-01-01T00:00:00.000Z' })).toEqual([]);
  });

  test('sorts as a string in the order of time', async () => {
    const time = fc.integer({ min: -62_167_219_200_000, max: 253_402_300_799_999 });
    await fc.assert(
      fc.property(time, time, (a, b) => {
        expect(instant(a) < instant(b)).toBe(a < b);
        expect(Date.parse(latest(instant(a), instant(b)))).toBe(Math.max(a, b));
      }),
    );
  });

  test('is moved by later() across a leap day', () => {
    expect(later(instant('2024-02-28'), days(2))).toBe('2024-03-01T00:00:00.000Z');
  });

  test('is the current time when it comes from the wall clock', () => {
    const before = Date.now();
    const now = Date.parse(wallClock.now());
    expect(now).toBeGreaterThanOrEqual(before);
    expect(now).toBeLessThanOrEqual(Date.now());
  });
});
