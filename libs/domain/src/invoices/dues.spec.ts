import { sumBy } from 'es-toolkit';
import { daysAfter } from '@jointly/kernel';
import { ReverseBatch } from '../accounts/dues-and-opening-lists';
import { Bookkeepers, Disputes, etb, idIn, itemsOfBatch, memberId, Story, treasurer } from '../testing';
import { findMemberInvoice } from './content';

const first = memberId(1);

function charge(terms: { readonly isInvoiced?: boolean }) {
  const story = new Story();
  const books = new Bookkeepers(story);
  const run = books.proposeDues({ rates: [{ amount: etb(100) }], ...terms });
  books.approve(run);
  const listDocuments = () =>
    story.world.log
      .flatMap((event) => findMemberInvoice(event) ?? [])
      .filter(({ enterpriseId }) => enterpriseId === first);
  const [itemId = ''] = itemsOfBatch(run);
  return { story, books, run, itemId, batchId: idIn(run, 'batchId'), listDocuments };
}

describe('A run of dues', () => {
  it('uses no numbers unless it asks for invoices, even when it is withdrawn', () => {
    const { story, books, run } = charge({});
    books.approve(books.proposeReversal(run));
    expect(story.world.log.filter(({ type }) => type === 'InvoicesNumbered')).toEqual([]);
  });

  it('replaces a corrected line by a credit note and a new invoice, and issues nothing twice', () => {
    const { story, books, batchId, itemId, listDocuments } = charge({ isInvoiced: true });
    const correction = { batchId, itemId, partyId: first, amount: etb(70), reason: 'Mistyped.' };
    books.approve(story.tries(ReverseBatch, correction, treasurer));
    expect(listDocuments().map(({ total }) => total)).toEqual([etb(100), etb(-100), etb(70)]);
    expect(story.world.startOver()).toEqual([]);
  });

  it('has documents that add up to the debt after a dispute and a withdrawal', () => {
    const { story, books, run, batchId, itemId, listDocuments } = charge({ isInvoiced: true });
    const sumDocuments = () => sumBy(listDocuments(), ({ total }) => total.minor);
    const disputes = new Disputes(story);
    const action = { kind: 'dues', id: batchId } as const;
    disputes.decides(disputes.opens({ enterpriseId: first, lineId: itemId, action }), { amount: etb(40) });
    expect(sumDocuments()).toBe(40_00);
    books.approve(books.proposeReversal(run));
    expect(sumDocuments()).toBe(0);
  });

  it('issues nothing for a payment that bounces, or for a write-off and its reversal', () => {
    const { story, itemId, listDocuments } = charge({ isInvoiced: true });
    story.reverse(first, idIn(story.pay(first, 100_00), 'itemId'));
    story.world.now = daysAfter(story.world.now, 400);
    story.reverse(first, idIn(story.writeOff(first, itemId), 'itemId'));
    expect([listDocuments().length, story.owes(first)]).toEqual([1, 100_00]);
  });
});
