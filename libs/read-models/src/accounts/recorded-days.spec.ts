import { sumBy } from 'es-toolkit';
import { WithdrawRecordedAction } from '@jointly/domain';
import { etb, memberId, RecordStory, supplierId } from '@jointly/domain/testing';
import { daysBefore } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';

const { now } = new RecordStory().world;
const billedAgo = (dayCount: number) => ({ settlement: 'BILLED', happenedAt: daysBefore(now, dayCount) }) as const;

/** Everybody paid 30 days ago. */
function paidRecord(daysAgo: number): RecordStory {
  const story = new RecordStory().records(billedAgo(daysAgo));
  const paidAt = daysBefore(now, 30);
  for (const [index, minor] of [255_00, 170_00, 85_00].entries()) story.pay(memberId(index + 1), minor, { paidAt });
  story.pay(supplierId, 510_00, { direction: 'OUT', paidAt });
  return story;
}

const listOpenByDay = (story: RecordStory) =>
  lookAt(story, ({ accounts }) => {
    const lists = [60, 40, 25, 10, 0].map(async (daysAgo) => {
      const items = await accounts.yearsOfBook().openBefore(daysBefore(now, daysAgo), 100);
      return items.map(({ partyId, inFavourOf, open }) => `${partyId} ${inFavourOf} ${open.minor}`).sort();
    });
    return Promise.all(lists);
  });

function enterAgain(story: RecordStory, daysAgo: number): void {
  story.does(WithdrawRecordedAction, { reason: 'Wrong day.' });
  story.approves();
  story.records(billedAgo(daysAgo));
}

describe.each([
  ['corrected', (story: RecordStory, daysAgo: number) => story.corrects(billedAgo(daysAgo))],
  ['withdrawn and entered again', enterAgain],
])('A paid record that is %s', (_title, move) => {
  it.each([
    [3, [50]],
    [50, [3]],
    [50, [3, 20, 50]],
  ])('has the open items of a right one, if it moves from %i days ago to %j', async (first, later) => {
    const story = paidRecord(first);
    for (const daysAgo of later) move(story, daysAgo);
    const expected = await listOpenByDay(paidRecord(later.at(-1)!));
    expect(expected.flat()).not.toEqual([]);
    expect(await listOpenByDay(story)).toEqual(expected);
  });
});

const paidBy = (...amounts: number[]) => ({
  paidBy: amounts.map((amount, index) => ({ enterpriseId: memberId(index + 1), amount: etb(amount) })),
});
const soldFor = (amount: number) => ({ kind: 'SALE' as const, amount: etb(amount), costs: undefined });

it.each([
  ['an outlay', paidBy(455, 55), paidBy(55, 455), -200_00],
  ['proceeds', soldFor(400), soldFor(100), 50_00],
])('leaves only the balance open before the payout, if a record lowers %s', async (_title, wrong, right, credit) => {
  const story = new RecordStory().saves(1_000_00).records({ ...billedAgo(50), ...wrong });
  const sumSides = () =>
    lookAt(story, async ({ accounts }) => {
      const items = await accounts.yearsOfBook().openBefore(daysBefore(now, 10), 100);
      const own = items.filter(({ partyId }) => partyId === memberId(1));
      return ['PARTY', 'ASSOCIATION'].map((side) =>
        sumBy(own, (item) => (item.inFavourOf === side ? item.open.minor : 0)),
      );
    });
  story.pay(memberId(1), 200_00, { direction: 'OUT' });
  story.corrects({ ...billedAgo(50), ...right });
  expect(await sumSides()).toEqual([Math.max(0, credit), Math.max(0, -credit)]);
  story.does(WithdrawRecordedAction, { reason: 'Wrong.' });
  story.approves();
  story.pay(memberId(1), 200_00);
  expect(await sumSides()).toEqual([0, 0]);
});
