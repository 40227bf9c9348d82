import { CloseYear, ConfirmYearChange } from '@jointly/domain';
import { Bookkeepers, etb, idIn, memberId, PurchaseStory, secondTreasurer, treasurer } from '@jointly/domain/testing';
import { instant } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';
import type { CashBookRequest } from './cash-book';

const member = memberId(1);
const february = instant('2026-01-31T21:00:00Z');
const yearEndsAt = instant('2026-12-31T21:00:00Z');

/** The opening balances, the money in, the money out and the corrections, in birr. */
const readTotals = (story: PurchaseStory, request: CashBookRequest = {}) =>
  lookAt(story, async ({ accounts }) => {
    const { received, paid, openingBalances, moneyIn, moneyOut, corrections } = await accounts.cashBookTotals(request);
    expect(openingBalances + moneyIn - moneyOut + corrections).toBe(received - paid);
    return [openingBalances, moneyIn, moneyOut, corrections].map((minor) => minor / 100);
  });

function paidWrongly() {
  const story = new PurchaseStory().charge();
  return { story, wrongId: idIn(story.pay(member, 900_00), 'itemId') };
}

describe('The totals of money in and out', () => {
  it('leave out opening balances', async () => {
    const story = new PurchaseStory().charge().saves(300_00);
    const keepers = new Bookkeepers(story);
    keepers.approve(keepers.proposeOpening({ kind: 'CASH', amount: etb(50) }));
    story.pay(member, 70_00);
    expect(await readTotals(story)).toEqual([350, 70, 0, 0]);
  });

  it('count a corrected payment once, with its corrected amount', async () => {
    const { story, wrongId } = paidWrongly();
    story.pay(member, 90_00, { replaces: wrongId, through: 'CASH' });
    expect(await readTotals(story)).toEqual([0, 90, 0, 0]);
    expect(await readTotals(story, { account: 'BANK' })).toEqual([0, 0, 0, 0]);
  });

  it('leave out a payment that is reversed in a later month, and count it again if the reversal is undone', async () => {
    const { story, wrongId } = paidWrongly();
    const reversal = story.wait(40).reverse(member, wrongId);
    expect(await readTotals(story, { datedUntil: february })).toEqual([0, 0, 0, 900]);
    expect(await readTotals(story, { datedFrom: february })).toEqual([0, 0, 0, -900]);
    story.reverse(member, idIn(reversal, 'itemId'));
    expect(await readTotals(story)).toEqual([0, 900, 0, 0]);
  });

  it('stay the same for a closed year when one of its payments is reversed later', async () => {
    const { story, wrongId } = paidWrongly();
    story.world.now = instant('2027-01-10T08:00:00Z');
    const closing = story.world.ask(CloseYear, { yearEndsAt, cashCounted: etb(0) }, treasurer);
    story.world.ask(ConfirmYearChange, { yearChangeId: idIn(closing, 'yearChangeId') }, secondTreasurer);
    story.reverse(member, wrongId);
    expect(await readTotals(story, { datedUntil: yearEndsAt })).toEqual([0, 900, 0, 0]);
    expect(await readTotals(story, { datedFrom: yearEndsAt })).toEqual([0, 0, 0, -900]);
    expect(await readTotals(story)).toEqual([0, 0, 0, 0]);
  });
});
