// In a consortium's book, two accounts show no party: its own, and that of the association. A client can't tell on
// which of them an item is, so the bill that a payment names decides.
import { accountStream, associationBook, type AccountState } from '@jointly/domain';
import { defineQuery } from '../../core/queries/query';

export interface PaymentOfBill {
  readonly party: { readonly kind: string; readonly id: string };
  readonly book?: string;
  readonly obligationId?: string;
}

/** The party whose account has the bill. It is the named one, unless the bill is on the other of those two accounts. */
export const partyOfBill = defineQuery({
  waitsFor: [],
  async answer({ association }, { party, book = associationBook, obligationId }: PaymentOfBill, models) {
    const bookParties = [book, associationBook];
    if (party.kind !== 'BOOK' || obligationId === undefined || !bookParties.includes(party.id)) return party;
    for (const id of new Set([party.id, ...bookParties])) {
      const { state } = await models.load<AccountState>(accountStream(association, id, book));
      if (state.status !== 'ABSENT' && state.items.has(obligationId)) return { ...party, id };
    }
    return party;
  },
});
