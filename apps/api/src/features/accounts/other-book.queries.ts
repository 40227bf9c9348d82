// Finds out whether a payment passes between two books. A "book" is all accounts of the association or of one
// consortium. Such a payment belongs in both books, so `enterPayments` asks here where the other book records it.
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
    // The other book is that of the party. Only the association and consortia keep one.
    const candidates = await models.consortia.naming(party.id);
    const partyConsortium = candidates.find(({ enterpriseId }) => enterpriseId === party.id);
    const partyKeepsBook = partyConsortium !== undefined || party.id === associationBook;
    if (!partyKeepsBook) return null;

    // Commands name a consortium's book by its id, and leave `book` out for the association's own.
    const otherBookId = partyConsortium?.id;
    if (otherBookId === book) return null;

    // In the other book, the party of the payment is the owner of this book.
    const isAssociationsBook = !book;
    const [owningConsortium] = isAssociationsBook ? [] : await models.consortia.consortiaById([book]);
    const ownerId = isAssociationsBook ? associationBook : owningConsortium?.enterpriseId;
    if (!ownerId) return null;
    const ownerAsParty = { kind: isAssociationsBook ? 'BOOK' : 'MEMBER', id: ownerId };

    const { state: account } = await models.load<AccountState>(accountStream(association, party.id, book));
    // Money that comes in lowers what the party owes.
    const changeOfDebt = direction === 'IN' ? -amount.minor : amount.minor;
    return {
      counterpart: { party: ownerAsParty, ...ifSet({ book: otherBookId }) },
      waitingId: findWaitingCounterpart(account, changeOfDebt, paidAt),
    };
  },
});
