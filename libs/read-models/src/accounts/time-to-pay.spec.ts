import { etb, idIn, memberId, PurchaseStory } from '@jointly/domain/testing';
import { days, later } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';
import { agedDebts } from './ageing';

const first = memberId(1);

it('A bill is overdue only with the part that a wrong payment did not hide, for a week after its reversal', async () => {
  const story = new PurchaseStory({ wants: ['100', '200'] }).charge();
  const wrongId = idIn(story.pay(first, 4_000_00), 'itemId');
  story.wait(70).reverse(first, wrongId);
  await lookAt(story, async ({ accounts }) => {
    const { entries } = await accounts.items({ first: 10 }, { party: first, open: true });
    for (const [dayCount, rest] of [
      [7, 0],
      [8, 4_000],
    ] as const) {
      const now = later(story.world.now, days(dayCount));
      expect(await accounts.owed(now, first)).toMatchObject([{ overdue: etb(5_500 + rest).minor }]);
      expect(agedDebts(entries, await accounts.dueClock(now))).toMatchObject([
        { notDue: etb(4_000 - rest), upTo30Days: etb(rest), upTo60Days: etb(5_500) },
      ]);
      const unfinished = await accounts.yearsOfBook(null).unfinishedItems(now);
      expect(unfinished).toMatchObject([{ minor: etb(19_000 + 5_500 + rest).minor }]);
    }
  });
});
