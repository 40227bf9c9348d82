import { article, price, RoundStory } from '../testing';
import { findOrderOutcome } from './order-outcome';

it.each([
  [1, true],
  [1.5, false],
])('A deposit does not decide whether a round’s prices held, if its goods cost %s times as much', (factor, hasHeld) => {
  const story = new RoundStory().agreed([article('JUICE', '10', { deposit: price('3') })]).opened();
  const { round } = story.closedWith({ JUICE: 1 }).ordered().received().billed();
  const bills = round.bills.map((bill) => ({
    ...bill,
    lines: bill.lines.map((line) => (line.kind === 'GOODS' ? { ...line, minor: line.minor * factor } : line)),
  }));
  expect(findOrderOutcome({ type: 'RoundBillingFinished' }, { ...round, bills })?.isKept()).toBe(hasHeld);
});
