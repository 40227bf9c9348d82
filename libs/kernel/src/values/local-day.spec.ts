import { lastLocalDay, localDay, localMonth, localYear } from './local-day';

it.each([
  ['America/Guayaquil', '2027-01-01T05:00:00.000Z', '2026-12-31', '2027-01-01'],
  ['Africa/Dakar', '2027-01-01T00:00:00.000Z', '2026-12-31', '2027-01-01'],
  ['Asia/Kathmandu', '2026-12-31T18:15:00.000Z', '2026-12-31', '2027-01-01'],
  // The clocks skip this midnight.
  ['America/Santiago', '2024-09-08T04:00:00.000Z', '2024-09-07', '2024-09-08'],
  ['Etc/GMT', '0026-01-01T00:00:00.000Z', '0025-12-31', '0026-01-01'],
  ['UTC', '0026-01-01T00:00:00.000Z', '0025-12-31', '0026-01-01'],
])('In %s, %s ends %s and begins %s', (timeZone, midnight, lastDay, day) => {
  const answers = [lastLocalDay, localDay, localMonth, localYear].map((cut) => cut(midnight, timeZone));
  expect(answers).toEqual([lastDay, day, day.slice(0, 7), day.slice(0, 4)]);
});

it('A time with an offset can have another day in UTC', () => {
  expect(localDay('2027-01-01T01:00:00+03:00', 'UTC')).toBe('2026-12-31');
});
