// A "sharing" divides the proceeds of a joint sale among its members, or takes them back. It is recorded as one event
// for the sale, followed by one for each member's share.
import { ifSet, newId, partId, type Command } from '@jointly/kernel';
import type { JointSaleEvent, SaleData } from './events';
import { withPartPayments, type Share } from './sharing';
import { requireContract, type Sale } from './state';
import { dateProceeds } from './trade-day';

/** The fields of the sale's event that differ between a sharing and its taking back. */
type Details = Omit<SaleData<'SaleProceedsShared'>, 'saleId' | 'shareId' | 'buyerId' | 'dueAt' | 'tradedAt'>;

/** @param dueAt when the members' amounts are due, if that is not at once */
export function recordSharing(
  sale: Sale,
  command: Command<unknown>,
  shares: readonly Share[],
  details: Details,
  dueAt = command.now,
): JointSaleEvent[] {
  const shareId = newId('charge', command.id);
  const { isFinal, partPayments } = details;
  const date = dateProceeds(withPartPayments(sale, partPayments));
  const sharing = { saleId: sale.saleId, shareId, dueAt, ...date, ...ifSet({ isFinal }) };
  return [
    { type: 'SaleProceedsShared', data: { ...sharing, buyerId: requireContract(sale).buyerId, ...details } },
    ...shares.map((share) => ({
      type: 'MemberProceedsShared' as const,
      data: { ...sharing, ...share, creditId: partId('credit', shareId, share.enterpriseId) },
    })),
  ];
}
