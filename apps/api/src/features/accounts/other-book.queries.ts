// Finds out whether a payment passes between two books, so that the other one gets its counterpart.
import { accountStream, associationBook, findWaitingCounterpart, type AccountState } from '@jointly/domain';
import { ifSet, type Instant, type Money } from '@jointly/kernel';
import { consortia } from '@jointly/read-models';
import { defineQuery } from '../../core/queries/query';
import type { PaymentOfBill } from './party-of-bill.queries';

export interface Paid extends PaymentOfBill {
  readonly direction: string;
  readonly amount: Money;
  readonly paidAt: Instant;
}

/**
 * Returns `counterpart`, the account on which the other book records the payment. `waitingId` is an item in this book
 * that the other book has already entered for the same payment. The result is null if the party keeps no other book.
 * A consortium has a book under its own id, and is a party in other books under its `enterpriseId`.
 */
export const otherBook = defineQuery({
  waitsFor: [consortia],
  async answer({ association }, { party, book, direction, amount, paidAt }: Paid, models) {
    const candidates = await models.consortia.naming(party.id);
    const partyConsortium = candidates.find(({ enterpriseId }) => enterpriseId === party.id);
    const hasBook = partyConsortium !== undefined || party.id === associationBook;
    // For the association in its own book, both sides of this comparison are undefined.
    const isSameBook = partyConsortium?.id === book;
    if (!hasBook || isSameBook) return null;
    const ownerId = book ? (await models.consortia.consortiaById([book]))[0]?.enterpriseId : associationBook;
    if (!ownerId) return null;
    const { state } = await models.load<AccountState>(accountStream(association, party.id, book));
    return {
      counterpart: { party: { kind: book ? 'MEMBER' : 'BOOK', id: ownerId }, ...ifSet({ book: partyConsortium?.id }) },
      waitingId: findWaitingCounterpart(state, direction === 'IN' ? -amount.minor : amount.minor, paidAt),
    };
  },
});
