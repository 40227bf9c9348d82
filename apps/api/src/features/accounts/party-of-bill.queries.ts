// In a consortium's book, two accounts show no party: its own, and that of the association. A client can't tell on
// which of them an item is, so the bill that a payment names decides. Earlier releases showed the consortium's
// enterprise as the party of its own account, so a client may still name that.
import { accountStream, associationBook, type AccountState } from '@jointly/domain';
import { defineQuery } from '../../core/queries/query';
import { loadConsortium } from '../../core/queries/states';

export interface PaymentOfBill {
  readonly party: { readonly kind: string; readonly id: string };
  readonly book?: string;
  readonly obligationId?: string;
}

/** The party whose account has the bill. It is the named one, unless the bill is on the other of those two accounts. */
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
