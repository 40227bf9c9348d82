import { outdatedTimeZones } from './time-zone-data';

test('outdatedTimeZones warns only of time zone data that is older than a year', () => {
  const warned = (version: string | undefined, now: string) => outdatedTimeZones(version, new Date(now)) !== undefined;
  expect(warned('2025b', '2026-09-20')).toBe(true);
  expect(warned('2025b', '2026-03-20')).toBe(false);
  expect(warned('2026a', '2026-12-22')).toBe(false);
  expect(warned(undefined, '2026-12-22')).toBe(false);
});
