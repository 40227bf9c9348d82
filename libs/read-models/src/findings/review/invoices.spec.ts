import * as domain from '@jointly/domain';
import { article, etb, idIn, RoundStory, treasurer } from '@jointly/domain/testing';
import { linesOf, review } from './review.fixture';

describe('In the audit review, a supplier’s invoice', () => {
  it.each([
    ['one request', {}, []],
    ['two requests', { correlationId: 'later' }, ['OTHER 300 PAPER_REUSED REFERENCE_REUSED']],
  ])(
    'is flagged as a duplicate only if two separate requests entered it: entered in %s',
    async (_, changedMetadata, lines) => {
      const story = new RoundStory()
        .agreed([article('SOAP', '100')])
        .opened()
        .closedWith({ SOAP: 3 })
        .ordered()
        .received();
      story.invoice({ number: 'A-17' });
      const first = story.world.log.find(({ type }) => type === 'RoundInvoiceRecorded')!;
      story.world.tell(first.stream, { type: first.type, data: { ...first.data, invoiceId: 'invoice_other' } });
      Object.assign(story.world.log.at(-1)!, { metadata: { ...first.metadata, ...changedMetadata } });
      expect(await linesOf(story)).toEqual(lines);
    },
  );

  it('is listed with its free-text charges and discounts, and its voiding is listed too', async () => {
    const story = new RoundStory()
      .agreed([article('SOAP', '100')])
      .opened()
      .closedWith({ SOAP: 3 })
      .ordered()
      .received();
    const line = (name: string, birr: number) =>
      ({ name, amount: etb(birr), taxRate: '0', borneBy: 'ASSOCIATION' }) as const;
    const invoiceId = idIn(story.invoice({ freeLines: [line('Handling', 40), line('Discount', -40)] }), 'invoiceId');
    story.does(domain.VoidRoundInvoice, { invoiceId, reason: 'Wrong.' }, treasurer);
    expect(await review(story)).toMatchObject([
      { kind: 'FREE_LINES', amount: etb(80), purpose: 'Handling, Discount' },
      { kind: 'REVERSAL', amount: etb(300), purpose: 'Wrong.' },
    ]);
  });
});
