import { range } from 'es-toolkit';
import { noMessages, type AwaitedReport } from '@jointly/domain';
import { instant, type Instant } from '@jointly/kernel';
import { explainLosses, isTimeToAsk } from './awaited-reports';

const minute = (count: number) => instant(count * 60_000);
const minutesInDay = 24 * 60;

function listMinutesOfAsking(phoneOrders: readonly object[]): number[] {
  let askedAt: Instant | undefined;
  return range(minutesInDay + 1).filter((count) => {
    const isDue = isTimeToAsk({ since: minute(0), phoneOrders } as AwaitedReport, askedAt, minute(count));
    if (isDue) askedAt = minute(count);
    return isDue;
  });
}

test('A provider is asked at growing intervals, but also just before an order by phone binds', () => {
  expect(listMinutesOfAsking([])).toEqual([0, 1, 4, 16, 64, 256, 1024]);
  expect(listMinutesOfAsking([{}]).at(-1)).toBe(minutesInDay);
});

const lost = (isAboutRecipient: boolean) => ({
  ...noMessages,
  losses: [{ at: minute(1), reason: 'Why', isAboutRecipient }],
});

test('The warning names the instant of the loss', () => {
  expect(explainLosses([lost(false)], minute(5))).toContain(minute(1));
});

test.each([
  ['one filtered message', true, [lost(false)], 5],
  ['one telephone that is off', false, [lost(true)], 5],
  ['five telephones in a row', true, range(5).map(() => lost(true)), 5],
  ['a loss before a delivery in another association', false, [lost(false), { ...noMessages, arrivedAt: minute(2) }], 5],
  ['a loss four days ago', false, [lost(false)], 4 * minutesInDay],
])('The operator is warned of %s: %s', (_what, isWarned, states, now) => {
  expect(explainLosses(states, minute(now)) !== undefined).toBe(isWarned);
});
