// Finds the account on which a payment of a bill belongs.
//
// A consortium's book has two accounts for which the API shows no party: the consortium's own, and the association's. A
// client can't tell on which of the two a bill is, so the server looks for the bill on both. A client may also name the
// consortium's enterprise as the party, as clients of earlier releases do.
import { accountStream, associationBook, type AccountState } from '@jointly/domain';
import { defineQuery } from '../../core/queries/query';
import { loadConsortium } from '../../core/queries/states';

export interface PaymentOfBill {
  readonly party: { readonly kind: string; readonly id: string };
  readonly book?: string;
  readonly obligationId?: string;
}

/** Returns the party whose account has the bill. This is the party that the client named, except in the case above. */
export const partyOfBill = defineQuery({
  waitsFor: [],
  async answer({ association }, { party, book = associationBook, obligationId }: PaymentOfBill, models) {
    if (obligationId === undefined) return party;
    const owner = await loadConsortium(book, models);
    const bookParties = [book, associationBook].map((id) => ({ kind: 'BOOK', id }));
    const isOwner = party.kind === 'MEMBER' && owner.status !== 'ABSENT' && owner.enterpriseId === party.id;
    const isBookParty = bookParties.some(({ kind, id }) => kind === party.kind && id === party.id);
    if (!isOwner && !isBookParty) return party;
    for (const candidate of [party, ...bookParties]) {
      const { state } = await models.load<AccountState>(accountStream(association, candidate.id, book));
      if (state.status !== 'ABSENT' && state.items.has(obligationId)) return candidate;
    }
    return party;
  },
});
