// Rules that several commands on purchases have in common.
import { quantityToDecimal, type Money, type Refusal } from '@jointly/kernel';
import type { ByEnterprise } from '../../../framework/lookups';
import type { UnitPrice } from '../../../framework/price';
import type { ActionRule } from '../../../joint-action/commands-on';
import { quantityRefusal } from '../../../parts/item';
import type { Tier } from '../../../parts/tiers';
import { refusal } from '../refusals';
import type { Purchase } from '../state/purchase';
import { demandPool } from './pool';
import { isAskedAgain } from './prepayment';
import { hasNoKnownPrice, isOpenToAllMembers } from '../known-price/rules';
import { mostMembers } from './bounds';

/** A check of a command against the purchase. It returns a refusal, or undefined if it has no objection. */
export type PurchaseRule<Data = unknown, Lookups = unknown> = ActionRule<Purchase, Data, Lookups>;

export const isUnderway: PurchaseRule = ({ status }) =>
  status === 'UNDERWAY' ? undefined : refusal('PURCHASE_IS_OVER', { status: status.toLowerCase() });

export const hasDemand: PurchaseRule = (purchase) =>
  hasNoKnownPrice(purchase) ?? (demandPool(purchase).members > 0 ? undefined : refusal('NO_DEMAND'));

export const demandIsOpen: PurchaseRule = ({ demandClosed }) => (demandClosed ? refusal('DEMAND_CLOSED') : undefined);

export const isInvited: PurchaseRule<ByEnterprise> = (purchase, { data }) => {
  const mayJoin = isOpenToAllMembers(purchase) && purchase.invitations.size < mostMembers;
  return mayJoin || purchase.invitations.has(data.enterpriseId) ? undefined : refusal('NOT_INVITED');
};

/**
 * The command must name a version of the terms that still counts. The oldest such version is `answersCountFrom`: no
 * change since then was to the members' disadvantage.
 */
export const isAboutTermsInForce: PurchaseRule<{ readonly termsVersion: number }> = (
  { termsVersion, answersCountFrom },
  { data },
) =>
  data.termsVersion >= answersCountFrom && data.termsVersion <= termsVersion
    ? undefined
    : refusal('STALE_TERMS', { version: termsVersion });

/**
 * Refuses while `sharing` is set. A decision about all members has one event for each member, and these events may take
 * several appends to the log. `sharing` is set until the last one is recorded.
 */
export const everyMemberIsRecorded: PurchaseRule = ({ sharing }) =>
  sharing ? refusal('SHARES_ARE_BEING_TOLD') : undefined;

export const isOrdered: PurchaseRule = ({ confirmation }) => (confirmation ? undefined : refusal('NOT_ORDERED'));

/** Refuses if the purchase failed or was cancelled. A closed purchase passes, since goods may still arrive. */
export const isNotCalledOff: PurchaseRule = (purchase, command, known) =>
  purchase.status === 'CLOSED' ? undefined : isUnderway(purchase, command, known);

/**
 * Members can commit from the approval of the award until commitments close, which sets `thresholdMet`. There is one
 * exception afterwards (`isAskedAgain`). If leaving out members that did not prepay raises the price above a member's
 * maximum, that member can commit again.
 */
export const commitmentsAreOpen: PurchaseRule<ByEnterprise> = (purchase, command) => {
  const { award, thresholdMet } = purchase;
  if (award?.approvalsOutstanding !== 0) return refusal('NOT_AWARDED');
  return thresholdMet === undefined || isAskedAgain(purchase, command.data.enterpriseId)
    ? undefined
    : refusal('COMMITMENTS_CLOSED');
};

/** The refusal for a price or an amount in another currency. */
export function currencyRefusal(
  { currency }: Pick<Purchase, 'currency'>,
  amount: UnitPrice | Money | undefined,
  field: string,
): Refusal | undefined {
  if (!amount || amount.currency === currency) return undefined;
  return refusal('WRONG_CURRENCY', { currency, field });
}

export function positiveAmountRefusal(
  purchase: Pick<Purchase, 'currency'>,
  amount: Money,
  field: string,
): Refusal | undefined {
  if (amount.minor <= 0) return refusal('AMOUNT_NOT_POSITIVE', { field });
  return currencyRefusal(purchase, amount, field);
}

/**
 * The refusal for a price list whose quantities do not increase, or whose prices have another currency or too many
 * decimals.
 */
export function scheduleRefusal(purchase: Purchase, tiers: readonly Tier[], field: string): Refusal | undefined {
  for (const [index, { from, unitPrice }] of tiers.entries()) {
    const tierField = `${field}.${index}`;
    const previousTier = tiers[index - 1];
    const quantity = { value: from, unit: purchase.item.unit };
    // The first price may apply from zero on.
    const tierRefusal =
      quantityRefusal(purchase, quantity, `${tierField}.from`, { zero: true }) ??
      currencyRefusal(purchase, unitPrice, `${tierField}.unitPrice`);
    if (tierRefusal) return tierRefusal;
    if (previousTier && quantityToDecimal(quantity).lte(previousTier.from))
      return refusal('TIERS_NOT_ASCENDING', { field: tierField });
  }
  return undefined;
}

/** The input of a command that records something, or corrects an earlier record. */
export interface Correcting {
  readonly corrects?: string;
}

/** Returns the id of the record that the command corrects. */
export const correctedId = (data: Correcting): string | undefined => data.corrects;

/** `accepted` has each member's part of the goods. It is set once the delivery is complete. */
export const deliveryIsIncomplete: PurchaseRule = ({ accepted }) =>
  accepted ? refusal('DELIVERY_COMPLETE') : undefined;
