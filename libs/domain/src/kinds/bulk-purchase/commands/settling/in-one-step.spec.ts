import { idIn, inspector, memberId, paper, PurchaseStory, supplierId, treasurer } from '../../../../testing';
import { CancelBulkPurchase, InspectDelivery, RecordDelivery, RecordInvoice } from '..';

const deliveryOf = ({ purchase }: PurchaseStory) => purchase.deliveries.findLastKey(() => true) ?? '';

describe('correcting a delivery', () => {
  const correct = (story: PurchaseStory, value: string) =>
    story.tries(RecordDelivery, { quantity: story.kg(value), corrects: deliveryOf(story) });

  it('to another quantity keeps the time of arrival, and needs a new inspection', () => {
    const story = new PurchaseStory().order().deliver('60');
    const arrivedAt = story.world.now;
    correct(story.wait(2), '600');
    expect([...story.purchase.deliveries.values()]).toMatchObject([{ arrivedAt, quantity: story.kg(600) }]);
    expect(story.purchase.deliveries.first()?.inspection).toBeUndefined();
  });

  it('keeps the inspection and each member’s accepted goods if the quantity is unchanged', () => {
    const story = new PurchaseStory().charge();
    expect(correct(story, '600').events).toHaveLength(1);
    expect(story.purchase.accepted?.get(memberId(1))).toEqual(story.kg(100));
  });

  it('is possible after its rejected goods were replaced', () => {
    const story = new PurchaseStory().order().deliver('600', '400');
    const corrects = deliveryOf(story);
    story.deliver('200');
    const corrected = story.tries(RecordDelivery, { quantity: story.kg(600), reference: 'N-2', corrects });
    expect(corrected.refusal).toBeUndefined();
  });

  it('to zero removes a delivery that was entered twice, so that the remaining one is shared among members', () => {
    const story = new PurchaseStory().order().deliver('600');
    story.does(RecordDelivery, { quantity: story.kg(20) });
    correct(story, '0');
    expect([story.purchase.deliveries.size, story.purchase.accepted?.size]).toEqual([1, 3]);
  });

  it('to zero is refused once its goods were accepted', () => {
    const story = new PurchaseStory().order().deliver('600');
    expect(correct(story, '0').refusal?.code).toBe('DELIVERY_ACCEPTED');
    correct(story, '1');
    expect(correct(story, '0').refusal?.code).toBe('DELIVERY_ACCEPTED');
    expect(story.tries(CancelBulkPurchase, { reason: 'Nothing came.' }).refusal?.code).toBe('GOODS_ACCEPTED');
  });
});

describe('correcting an inspection', () => {
  it('shares the newly accepted quantity among the members', () => {
    const story = new PurchaseStory().order().deliver('600', '60');
    const found = { accepted: story.kg(600), rejected: story.kg(0) };
    story.does(InspectDelivery, { deliveryId: deliveryOf(story), ...found, isCorrection: true }, inspector);
    expect(story.purchase.accepted?.get(memberId(1))).toEqual(story.kg(100));
  });
});

describe('correcting an invoice', () => {
  function correct(story: PurchaseStory, corrects: string, minor: number) {
    const lines = [{ kind: 'GOODS' as const, amount: story.money(minor) }];
    return story.tries(RecordInvoice, { supplierId, number: 'A-1', lines, evidence: paper, corrects }, treasurer);
  }
  function invoiced(minor: number) {
    const story = new PurchaseStory().order().deliver('600');
    return { story, invoiceId: story.invoice([{ kind: 'GOODS', minor }], 'A-1') };
  }

  it('results in the same balances as entering the right invoice at first, and keeps the due date', () => {
    const { story, invoiceId } = invoiced(45_000_00);
    const correctionId = idIn(correct(story.wait(3), invoiceId, 54_000_00), 'invoiceId');
    const balances = (of: PurchaseStory) =>
      [memberId(1), memberId(3), supplierId].map((id) => of.balance(new RegExp(id)));
    expect(balances(story)).toEqual(balances(invoiced(54_000_00).story));
    expect(balances(story)).not.toContain(0);
    expect(story.purchase.invoices.get(correctionId)?.dueAt).toBe(story.purchase.invoices.get(invoiceId)?.dueAt);
    const { length } = story.world.log;
    story.world.startOver();
    expect(story.world.log).toHaveLength(length);
  });

  it.each([
    ['the new value', 54_000_00, 60_000_00],
    ['the old value', 60_000_00, 54_000_00],
  ])('waits for a second person’s approval if %s needs approval', (_title, before, after) => {
    const { story, invoiceId } = invoiced(before);
    expect(correct(story, invoiceId, after).events.at(-1)?.data).toHaveProperty('awaitsApproval', true);
  });

  it('is refused for an invoice that was corrected already', () => {
    const { story, invoiceId } = invoiced(45_000_00);
    correct(story, invoiceId, 54_000_00);
    expect(correct(story, invoiceId, 53_000_00).refusal?.code).toBe('INVOICE_VOIDED');
  });
});
