// Reads parts of a round that must exist, because a rule or an earlier event has made sure of them.
import { orThrow, type EnterpriseId } from '@jointly/kernel';
import type { Basket, Round, SupplierInvoice } from './state';

/** A round that was billed at least once. */
export type BilledRound = Round & Required<Pick<Round, 'billing'>>;

export const isBilled = (round: Round): round is BilledRound => round.billing !== undefined;

export const requireBasket = ({ baskets }: Round, member: EnterpriseId): Basket =>
  orThrow(baskets.get(member), 'the basket of a member');

export const requireOrder = ({ order }: Round) => orThrow(order, 'the order of the round');

export const requireReceipt = ({ receipt }: Round) => orThrow(receipt, 'the receipt of the round');

/** Returns the supplier's invoice or credit note that was recorded last. */
export const requireLastPaper = ({ invoices }: Round): SupplierInvoice =>
  orThrow(invoices.at(-1), 'the last invoice of the round');
