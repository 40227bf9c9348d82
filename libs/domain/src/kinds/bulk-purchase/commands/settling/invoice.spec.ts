import { days, later } from '@jointly/kernel';
import { idIn, morning, PurchaseStory, supplierId, treasurer } from '../../../../testing';
import { VoidInvoice } from '..';

const voids = (story: PurchaseStory, invoiceId: string) =>
  story.tries(VoidInvoice, { invoiceId, reason: 'The freight is in it twice.' }, treasurer).refusal;

function invoiced(): { story: PurchaseStory; invoiceId: string } {
  const story = new PurchaseStory().order();
  return { story, invoiceId: story.invoice([{ kind: 'GOODS', minor: 1000_00 }]) };
}

describe('an invoice that is voided', () => {
  it('has its payment counted towards the replacing invoice, and the supplier owes back what was overpaid', () => {
    const { story, invoiceId } = invoiced();
    story.pay(supplierId, 1000_00);
    expect(voids(story, invoiceId)).toBeUndefined();
    expect(story.owes(supplierId)).toBe(1000_00);
    story.invoice([{ kind: 'GOODS', minor: 900_00 }]);
    expect(story.owes(supplierId)).toBe(100_00);
    story.pay(supplierId, 100_00, { direction: 'IN' });
    expect([story.owes(supplierId), story.balance('bank')]).toEqual([0, -900_00]);
  });

  it('lets a refund from the supplier be recorded against the payment of that invoice', () => {
    const { story, invoiceId } = invoiced();
    const paid = idIn(story.pay(supplierId, 1000_00), 'itemId');
    voids(story, invoiceId);
    story.pay(supplierId, 400_00, { direction: 'IN', obligationId: paid });
    expect(story.openOn(supplierId)).toEqual({ [paid]: 600_00 });
  });

  it('stops a payment that was ordered for it and not approved yet', () => {
    const { story, invoiceId } = invoiced();
    const ordered = story.enter(supplierId, 1000_00, { obligationId: invoiceId });
    expect(voids(story, invoiceId)).toBeUndefined();
    expect(story.confirm(ordered).refusal?.code).toBe('ABOVE_CREDIT');
  });
});

it('a voided invoice does not count towards the limit on a purchase’s invoices', () => {
  const story = new PurchaseStory().order();
  const wrong = story.invoice([{ kind: 'GOODS', minor: 6e13 }]);
  expect(voids(story, wrong)).toBeUndefined();
  story.invoice([{ kind: 'GOODS', minor: 6e13 }]);
  expect(() => story.invoice([{ kind: 'FREIGHT', minor: 6e13 }], 'A-2')).toThrow('AMOUNT_TOO_LARGE');
});

describe('an invoice without a date, recorded 2 days after the order', () => {
  const dueAt = (story: PurchaseStory) => {
    const invoiceId = story.invoice([{ kind: 'GOODS', minor: 1000_00 }]);
    return story.purchase.invoices.get(invoiceId)!.dueAt;
  };

  it.each([
    ['BEFORE_LOADING', 2],
    ['ON_DELIVERY', 1],
    ['IN_30_DAYS', 31],
    ['IN_60_DAYS', 61],
  ] as const)('is due by the offer’s terms %s on day %i, if the goods came on day 1', (payment, day) => {
    const story = new PurchaseStory({ offer: { payment } }).order().wait(1).deliver('600').wait(1);
    expect(dueAt(story)).toBe(later(morning, days(day)));
  });

  it('is due when the goods are expected, if it comes before them', () => {
    const story = new PurchaseStory({ offer: { payment: 'ON_DELIVERY', deliveryDays: 7 } }).order().wait(2);
    expect(dueAt(story)).toBe(later(morning, days(7)));
  });

  it('is due after the association’s usual 30 days if the offer says nothing', () => {
    expect(dueAt(new PurchaseStory().order().wait(2))).toBe(later(morning, days(32)));
  });
});
