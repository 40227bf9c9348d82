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
  for (const item of await readOpenItems(cast, { book }, (items) => items.length === count)) {
    const payment = { ...toPayment(item), book, reference, paidAt: clock.now, evidence };
    // Nobody may enter or approve a payment of their own firm. If only one of the company's two officers is impartial,
    // the association's treasurer approves.
    const impartialOfficers = [treasurer, chair].filter(({ enterpriseId }) => enterpriseId !== item.party?.id);
    const [enteringOfficer = treasurer, approvingOfficer] = impartialOfficers;
    await enteringOfficer.by.propose(
      'enterPayments',
      { payments: [payment] },
      approvingOfficer?.by ?? cast.by.treasurer,
    );
  }
}

/** Builds the payment that settles an open item. `open` is the item's unpaid amount. */
const toPayment = ({ id, party, inFavourOf, open }: Owed) => ({
  party: { kind: party?.id.startsWith('supplier_') ? 'SUPPLIER' : 'MEMBER', id: party?.id },
  direction: inFavourOf === 'PARTY' ? 'OUT' : 'IN',
  amount: open,
  obligationId: id,
});
