import { CloseAssociation, ReopenAssociation } from '@jointly/domain';
import { coordinator, etb, idIn, memberId, PurchaseStory } from '@jointly/domain/testing';
import { days, daysAfter, later } from '@jointly/kernel';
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

it('A reopening leaves the ages of debts on earlier days as they were', async () => {
  const story = new PurchaseStory({ wants: ['100', '200'] }).charge();
  const billedAt = story.world.now;
  // The first closure moves the due date from day 30 to day 77. The second lasts from day 87 to day 147.
  for (const openDays of [10, 17]) {
    story.wait(openDays).world.approved(story.world.ask(CloseAssociation, {}, coordinator));
    story
      .wait(60)
      .world.approved(story.world.ask(ReopenAssociation, { debtors: [{ enterpriseId: first }] }, coordinator));
  }
  await lookAt(story, async ({ accounts }) => {
    for (const [day, age] of [
      [50, 'notDue'],
      [80, 'upTo30Days'],
      [130, 'upTo30Days'],
      [167, 'upTo30Days'],
      [168, 'upTo60Days'],
    ] as const) {
      const at = daysAfter(billedAt, day);
      const items = await accounts.yearsOfBook().openAt(at, 10);
      const debt = agedDebts(items, await accounts.dueClock(at)).find(({ partyId }) => partyId === first);
      expect({ day, ...debt }).toMatchObject({ day, [age]: etb(9_500) });
      const unfinished = await accounts.yearsOfBook().unfinishedItems(at);
      const overdueCount = unfinished.find(({ kind }) => kind === 'OVERDUE_DEBTS')?.count;
      // The other member's bill is overdue on all of these days.
      expect({ day, overdueCount }).toEqual({ day, overdueCount: age === 'notDue' ? 1 : 2 });
    }
  });
});
