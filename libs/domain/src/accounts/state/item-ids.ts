// Items that belong to another item, or to a decision on a dispute, are linked to it by their ids alone. These ids are
// in the log, so their form never changes.
import type { ItemKind } from '../events';

/** The id of the item that cancels this one. */
export const cancellationId = (itemId: string): string => `${itemId}_back`;

const differenceSuffix = '_diff';

/**
 * Returns the id of a payment's "difference". That is a second item, which is posted together with the payment. It
 * writes off a small rest, or books a difference of exchange rates. A payment's reversal has such an item too, which
 * reverses the difference.
 */
export const differenceId = (paymentId: string): string => `${paymentId}${differenceSuffix}`;

/** The id of the payment, or of its reversal, that an item came with. Undefined if the item is no difference. */
export const paymentOfDifference = (itemId: string): string | undefined =>
  itemId.endsWith(differenceSuffix) ? itemId.slice(0, -differenceSuffix.length) : undefined;

/** Unlike other write-offs, a small difference counts as a part of its payment. */
export const isSmallDifference = ({ itemId, kind }: { readonly itemId: string; readonly kind: ItemKind }): boolean =>
  kind === 'WRITE_OFF' && paymentOfDifference(itemId) !== undefined;

const ownerSuffix = '_owner';

/**
 * Returns the id of the "owner's part": the item for what an asset's owner earns from a charge for using the asset.
 * The charge and the owner's part are on the same account if the owner was the user.
 */
export const ownersPartId = (chargeId: string): string => `${chargeId}${ownerSuffix}`;

/** Given the id of an owner's part, this returns the id of its charge. For any other id, it returns undefined. */
export const chargeOfOwnersPart = (itemId: string): string | undefined =>
  itemId.endsWith(ownerSuffix) ? itemId.slice(0, -ownerSuffix.length) : undefined;

/** The id of the item that settles the payment of a loan, so that the member owes only the instalments. */
export const loanSettlementId = (loanId: string): string => `${loanId}_loan`;

/** The id of an item that follows from another, such as an instalment of a loan. */
export const numberedId = (firstId: string, number: number): string => `${firstId}_${number}`;

/** The id of the item that reverses the wrong entry which this one replaces. */
export const replacedReversalId = (entryId: string): string => numberedId(entryId, 0);

/** The id of the obligation that posted an item. One obligation can post several items, so their number is cut off. */
export const toObligationId = (itemId: string): string => wholeBillId(itemId).replace(/_\d{1,3}$/, '');

/** Whether an item's id is made from another one by one of the functions above. */
export const followsFrom = (itemId: string, firstId: string): boolean => itemId.startsWith(`${firstId}_`);

/** The id of a further part of a bill. `number` is 2 for the second part. Each part has a due date of its own. */
export const billPartId = (billId: string, number: number): string => `${billId}-part${number}`;

/** The id of the bill that an item is a further part of. Any other id is returned unchanged. */
export const wholeBillId = (itemId: string): string => itemId.replace(/-part\d+$/, '');

/** The id of the item that reverses a bill only so that it can be restored with another due date. */
export const redatingId = (billId: string): string => `${billId}-redated`;

/** The id of a part of a billing that does not count on the day of its trade. */
export const ownDayId = (billingId: string, number: number): string => `${billingId}_day${number}`;

export const hasOwnDay = (itemId: string): boolean => /_day\d+_/.test(itemId);

const deferralSuffix = '-deferred';

/** The id of the item that lowers a bill only so that this new part of it can be due later. */
export const deferralId = (partId: string): string => `${partId}${deferralSuffix}`;

export const isDeferral = (itemId: string): boolean => itemId.endsWith(deferralSuffix);

/** Whether a decision on a dispute posted the item. The ids of such items begin with the id of the decision. */
export const isPostedByDecision = (itemId: string): boolean => itemId.startsWith('outcome_');

/** The id of the decision on a dispute that posted the item, if one did. */
export const findDecisionId = (itemId: string): string | undefined => /^outcome_[^_]+/.exec(itemId)?.[0];

/** Whether a decision on a dispute posted the item, or the one that it reverses. */
export const isChangeByDispute = ({ itemId, undoes }: { readonly itemId: string; readonly undoes?: string }): boolean =>
  isPostedByDecision(itemId) || (undoes !== undefined && isPostedByDecision(undoes));

/** Given the id of a transfer to or from `loss`, this returns the id of the item that caused it, if it names one. */
export const findCauseOfLoss = (transferId: string): string | undefined =>
  /^(.+)_(loss|tax|income|use)\d*$/.exec(transferId)?.[1];

export const prepaymentPrefix = 'prepayment';

/** Whether an account item asks for money before the order, or reduces what was asked. */
export const isPrepayment = (itemId: string): boolean => itemId.startsWith(`${prepaymentPrefix}_`);
