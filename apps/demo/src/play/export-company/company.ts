import { paper } from '../../evidence';
import type { Member } from '../../founding';
import type { ConsortiumInPlay } from '../consortium/consortium';
import { readOpenItems, type Owed } from '../questions';

/** A consortium whose chair and treasurer are members without a role in the association. */
export interface ExportCompany extends ConsortiumInPlay {
  readonly chair: Member;
  readonly treasurer: Member;
}

export const shillings = (amount: string) => ({ amount, currency: 'KES' });

/** Waits until the company's book has this many open items, and records the payment of each. */
export async function settleBook(company: ExportCompany, count: number, reference: string): Promise<void> {
  const { cast, clock, consortiumId: book, chair, treasurer } = company;
  const evidence = paper(`Bank statement of ${clock.now.slice(0, 10)}`, reference);
  for (const item of await readOpenItems(cast, { book }, (open) => open.length === count)) {
    const payment = { ...toPayment(item), book, reference, paidAt: clock.now, evidence };
    // Nobody enters or approves a payment of their own firm. The association's treasurer helps out there.
    const impartial = [treasurer, chair].filter(({ enterpriseId }) => enterpriseId !== item.party?.id);
    const [entering = treasurer, approving] = impartial;
    await entering.by.propose('enterPayments', { payments: [payment] }, approving?.by ?? cast.by.treasurer);
  }
}

const toPayment = ({ id, party, inFavourOf, open }: Owed) => ({
  party: { kind: party?.id.startsWith('supplier_') ? 'SUPPLIER' : 'MEMBER', id: party?.id },
  direction: inFavourOf === 'PARTY' ? 'OUT' : 'IN',
  amount: open,
  obligationId: id,
});
