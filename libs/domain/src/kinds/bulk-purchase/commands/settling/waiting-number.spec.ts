import { ApproveInvoice, RecordInvoice } from '..';
import { etb, idIn, paper, price, PurchaseStory, supplierId, treasurer } from '../../../../testing';

function records(story: PurchaseStory, birr: number, more: object = {}) {
  const lines = [{ kind: 'GOODS' as const, amount: etb(birr) }];
  return story.tries(RecordInvoice, { supplierId, number: 'A-1', lines, evidence: paper, ...more }, treasurer);
}

test('A waiting invoice can’t come to count once another purchase has taken its number', () => {
  const terms = { wants: ['200', '200', '200'], tiers: [{ from: '1', unitPrice: price('85') }] };
  const first = new PurchaseStory(terms).order().deliver('600');
  const invoiceId = idIn(records(first, 90_000), 'invoiceId');
  expect(records(new PurchaseStory({}, first.world).order(), 1).refusal).toBeUndefined();
  expect(first.tries(ApproveInvoice, { invoiceId }).refusal?.code).toBe('INVOICE_RECORDED');
  expect(records(first, 51_000, { corrects: invoiceId }).refusal?.code).toBe('INVOICE_RECORDED');
  expect(records(first, 51_000, { corrects: invoiceId, number: 'A-2' }).refusal).toBeUndefined();
});
