import { daysAfter } from '@jointly/kernel';
import { VoidRoundInvoice } from '.';
import { article, idIn, RoundStory, treasurer } from '../../testing';

it('The voiding of a round’s invoice and of its tax has the accounting date of that invoice', () => {
  const story = new RoundStory({ rules: { salesTax: '0.1' } })
    .agreed([article('RICE', '10', { taxRate: '0.1' })])
    .opened()
    .closedWith({ RICE: 10 })
    .ordered()
    .received();
  const invoicedAt = story.world.now;
  story.world.now = daysAfter(invoicedAt, 5);
  const invoiceId = idIn(story.invoice({ invoicedAt }), 'invoiceId');
  story.world.now = daysAfter(invoicedAt, 40);
  story.does(VoidRoundInvoice, { invoiceId, reason: 'It was wrong.' }, treasurer);
  const postings = story.world.log.filter(({ type }) => type === 'ItemPosted');
  expect(postings.map(({ data }) => data['datedAt'])).toEqual(Array(4).fill(invoicedAt));
});
