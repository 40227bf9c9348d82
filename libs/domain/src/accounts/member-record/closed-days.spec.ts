import { localDay, type Instant } from '@jointly/kernel';
import { startOfDate } from '../../parts/time-zone';
import { withoutClosedDays } from './closed-days';
import { getCounting } from './counting';

const timeZone = 'Europe/Berlin';
const counting = getCounting(timeZone);
const endOf = (day: string): Instant => startOfDate(`2026-${day}`, timeZone, 1);

it.each([
  ['03-20', '04-05', '04-25', '04-09'],
  ['03-01', '03-20', '04-09', '03-21'],
  ['10-01', '10-10', '10-30', '10-21'],
  ['10-20', '11-01', '11-21', '11-09'],
])('A due day of %s moves by the 20 closed days after %s, although the clocks change', (due, from, until, moved) => {
  const amount = { minor: 1, dueAt: endOf(due), lateAfter: counting.lateAfter(endOf(due)) };
  const { dueAt } = withoutClosedDays(amount, [{ from: endOf(from), until: endOf(until) }], counting);
  expect(localDay(counting.lateAfter(dueAt), timeZone)).toBe(`2026-${moved}`);
});
