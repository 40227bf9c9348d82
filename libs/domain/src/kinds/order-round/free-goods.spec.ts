import { article, RoundStory } from '../../testing';
import { RecordRoundReceipt } from './commands';
import { plannedFor } from './rules/quantities';

const rice = (quantity: number) => [{ article: 'RICE', quantity: String(quantity) }];

it.each([
  [80, 1, '10'],
  [80, 3, '10'],
  [88, 11, '11'],
])('If 8 members order 10 each, and %d arrive of which %d are free, each gets %s', (arrived, free, quantity) => {
  const story = new RoundStory({ members: 8 }).agreed([article('RICE', '10')]).opened();
  story.closedWith(...story.members.map(() => ({ RICE: 10 }))).ordered();
  story.does(RecordRoundReceipt, { lines: rice(arrived), freeGoods: rice(free) });
  expect(story.members.map((member) => plannedFor(story.round, member, 'RICE'))).toEqual(Array(8).fill(quantity));
  expect(story.billed().round.billing?.borne.minor).toBe(0);
});
