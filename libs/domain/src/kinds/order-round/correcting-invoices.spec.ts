import { ApproveRoundInvoice } from '.';
import { article, etb, idIn, memberId, price, RoundStory, secondTreasurer } from '../../testing';
import { calculateBillDifferences } from './rules/billing';

describe('correcting the invoice of a round', () => {
  const received = () =>
    new RoundStory()
      .agreed([article('RICE', '10')])
      .opened()
      .closedWith({ RICE: 10 })
      .ordered()
      .received();
  const atPrice = (amount: number) => ({
    lines: [{ article: 'RICE', unitPrice: price(`${amount}`) }],
    total: etb(10 * amount),
  });

  it('after the billing replaces the invoice under the same number, and shows how each member’s bill will change', () => {
    const story = received();
    const corrects = idIn(story.invoice(atPrice(9)), 'invoiceId');
    const { events } = story.billed().invoice({ corrects });
    expect(events.map(({ type }) => type)).toEqual(['RoundInvoiceVoided', 'RoundInvoiceRecorded']);
    expect(calculateBillDifferences(story.round, story.articles)).toMatchObject([
      { enterpriseId: memberId(1), before: { total: 90_00 }, after: { total: 100_00 } },
    ]);
  });

  it('replaces an invoice that still waits for approval', () => {
    const story = received();
    story.invoice({ corrects: idIn(story.invoice(atPrice(100)), 'invoiceId') });
    expect(story.round.invoices.map(({ owed, approval }) => [owed.total, approval])).toEqual([[etb(100), undefined]]);
  });

  it('needs a second person if the wrong invoice had been approved', () => {
    const story = received();
    const corrects = idIn(story.invoice(atPrice(100)), 'invoiceId');
    story.does(ApproveRoundInvoice, { invoiceId: corrects }, secondTreasurer);
    expect(story.invoice({ corrects }).events.at(-1)?.data['grounds']).toEqual(['CORRECTS_APPROVED']);
  });

  it('voids nothing if the correction is refused', () => {
    const story = received();
    const corrects = idIn(story.invoice(), 'invoiceId');
    expect(story.invoice({ corrects, total: etb(1) }).refusal?.code).toBe('WRONG_TOTAL');
    expect(story.round.invoices).toHaveLength(1);
  });
});
