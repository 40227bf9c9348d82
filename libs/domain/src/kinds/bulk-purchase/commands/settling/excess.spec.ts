import { idIn, memberId, paper, PurchaseStory, secondTreasurer, supplierId, treasurer } from '../../../../testing';
import { AbsorbExcessCost, ApproveInvoice, RecordInvoice, VoidInvoice } from '..';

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
