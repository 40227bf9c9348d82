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
 * The account of the payment in the other book, and the counterpart that waits for the same payment in this one. Null
 * if the party has no book here. Other books know a consortium by its record among the enterprises.
 */
export const otherBook = defineQuery({
  waitsFor: [consortia],
  async answer({ association }, { party, book, direction, amount, paidAt }: Paid, models) {
    const other = (await models.consortia.naming(party.id)).find(({ enterpriseId }) => enterpriseId === party.id);
    if ((!other && party.id !== associationBook) || other?.id === book) return null;
    const id = book ? (await models.consortia.consortiaById([book]))[0]?.enterpriseId : associationBook;
    if (!id) return null;
    const { state } = await models.load<AccountState>(accountStream(association, party.id, book));
    return {
      counterpart: { party: { kind: book ? 'MEMBER' : 'BOOK', id }, ...ifSet({ book: other?.id }) },
      waitingId: findWaitingCounterpart(state, direction === 'IN' ? -amount.minor : amount.minor, paidAt),
    };
  },
});
