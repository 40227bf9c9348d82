import { daysAfter } from '@jointly/kernel';
import {
  Disputes,
  etb,
  morning,
  idIn,
  memberId,
  paper,
  PurchaseStory,
  secondTreasurer,
  supplierId,
  treasurer,
} from '../../../../testing';
import { AbsorbExcessCost, ApproveInvoice, RecordInvoice, VoidInvoice } from '..';
import { CheeseStory } from '../../hand-out/cheese.fixture';

/** Three members order 100 kg each at 100.00, and pay at most 101.00. */
function billed(amount: number) {
  const story = new PurchaseStory().order(['100', '100', '100'], ['101', '101', '101']).deliver('300');
  const invoiceId = story.invoice([{ kind: 'GOODS', minor: amount * 100 }], 'A-1');
  story.tries(AbsorbExcessCost, { asLoss: true }, secondTreasurer);
  return { story, invoiceId };
}

function correct(
  story: PurchaseStory,
  corrects: string,
  amount: number,
  [by, approver] = [treasurer, secondTreasurer],
) {
  const lines = [{ kind: 'GOODS' as const, amount: story.money(amount * 100) }];
  const recorded = story.does(RecordInvoice, { supplierId, number: 'A-1', lines, evidence: paper, corrects }, by);
  const invoiceId = idIn({ ...recorded, events: recorded.events.slice(-1) }, 'invoiceId');
  if (story.purchase.invoices.get(invoiceId)?.approval) story.does(ApproveInvoice, { invoiceId }, approver);
  return invoiceId;
}

const debt = (story: PurchaseStory) => story.owes(memberId(1)) / 100;
const balances = (story: PurchaseStory) => [debt(story), story.owes(supplierId), story.purchase.borne];

describe('an invoice that is corrected to more than the members’ maximum', () => {
  it.each([
    [30_000, 30_450, 10_000],
    [30_000, 36_000, 10_000],
    [3000, 36_000, 1000],
    [33_000, 36_000, 10_100],
    [36_000, 33_000, 10_100],
  ])('from %d to %d leaves %d owed until the excess is decided', (before, after, owed) => {
    const { story, invoiceId } = billed(before);
    correct(story, invoiceId, after);
    story.world.startOver();
    expect(debt(story)).toBe(owed);
    story.bear();
    expect(debt(story)).toBe(10_100);
    expect(balances(story)).toEqual(balances(billed(after).story));
  });

  it('is billed at once if it is corrected again to less', () => {
    const { story, invoiceId } = billed(30_000);
    correct(story, correct(story, invoiceId, 36_000), 30_150);
    expect(debt(story)).toBe(10_050);
  });

  it('leaves no bill if it is voided', () => {
    const { story, invoiceId } = billed(30_000);
    story.does(VoidInvoice, { invoiceId: correct(story, invoiceId, 30_450), reason: 'Not ours.' }, treasurer);
    expect(debt(story)).toBe(0);
  });

  it('can be decided by the person who recorded only the wrong invoice', () => {
    const { story, invoiceId } = billed(30_000);
    correct(story, invoiceId, 36_000, [secondTreasurer, treasurer]);
    story.does(AbsorbExcessCost, { asLoss: true }, treasurer);
    expect(debt(story)).toBe(10_100);
  });
});

describe('bills that stay while the excess is undecided', () => {
  /** Each member orders 10 kg at 10.00, and pays at most 11.00. */
  const buyCheese = (members = 2, rules = {}) =>
    new CheeseStory({ members, rules, wants: Array<string>(members).fill('10') }, Array<string>(members).fill('11'));

  function lowerFirstBill(story: CheeseStory): void {
    const disputes = new Disputes(story);
    const bill = { enterpriseId: memberId(1), lineId: Object.keys(story.openOn(memberId(1)))[0]! };
    disputes.decides(disputes.opens({ ...bill, action: { kind: 'bulkPurchase', id: story.id } }), { amount: etb(70) });
  }

  it.each([2, 151])('keep a mediator’s reduction, with %d members', (members) => {
    const story = buyCheese(members);
    const invoiceId = story.bill();
    lowerFirstBill(story);
    correct(story, invoiceId, 130 * members);
    expect(story.owed.slice(0, 2)).toEqual([70_00, 100_00]);
    expect(story.bear().owed.slice(0, 2)).toEqual([80_00, 110_00]);
    expect([story.purchase.borne, story.balance(/^action:/)]).toEqual([20_00 * members, 0]);
  });

  it('keep their tax', () => {
    const story = buyCheese(2, { salesTax: '0.1' });
    correct(story, story.bill(), 260);
    expect(story.owed).toEqual([110_00, 110_00]);
    expect(story.bear().owed).toEqual([121_00, 121_00]);
  });

  it('end at the quantities of a hand-out that is recorded meanwhile', () => {
    const story = buyCheese();
    correct(story, story.bill(), 260);
    story.handsOut({ [memberId(1)]: '5', [memberId(2)]: '15' });
    expect(story.owed).toEqual([100_00, 100_00]);
    expect(story.bear().owed).toEqual([55_00, 165_00]);
    expect([story.purchase.borne, story.balance(/^action:/)]).toEqual([40_00, 0]);
  });

  it('count a prepayment once', () => {
    const story = new PurchaseStory({ terms: { prepayment: { share: '0.5', dueAt: daysAfter(morning, 65) } } });
    story.commit(['100', '100', '100'], ['101', '101', '101']);
    for (const member of story.members) story.pay(member, 4750_00);
    correct(
      story,
      story.charge().purchase.invoices.findKey(() => true)!,
      36_000,
    );
    expect(debt(story)).toBe(4750);
    expect(debt(story.bear())).toBe(5350);
  });
});
