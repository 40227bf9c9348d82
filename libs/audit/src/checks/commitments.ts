// Checks that members are bound only by what they agreed to.
import {
  amountRoundedDown,
  getOrThrow,
  sumBilledReturns,
  type BulkPurchaseEvent,
  type Purchase,
} from '@jointly/domain';
import { Decimal, quantityFromDecimal } from '@jointly/kernel';
import type { Invariant } from './check';

/**
 * Checks that all charges of a member in a purchase stay within its maximum price for the quantity that it got. `after`
 * is the purchase after the event. Amounts are compared in minor units, such as cents.
 */
export const keepsOwnMaximum: Invariant<BulkPurchaseEvent, Purchase> = ({ type, data }, after) => {
  if (type !== 'MemberCostAllocated') return [];
  const { enterpriseId, acceptedQuantity } = data;
  const { commitments, memberCosts } = after;
  const received = Decimal.sum(acceptedQuantity.value, sumBilledReturns(after).get(enterpriseId, 0));
  const quantity = quantityFromDecimal(received, acceptedQuantity.unit);
  const maximum = amountRoundedDown(getOrThrow(commitments, enterpriseId).maximumLandedUnitPrice, quantity);
  const { minor } = getOrThrow(memberCosts, enterpriseId).charged;
  return maximum.gte(minor) ? [] : [`${enterpriseId} is charged ${minor}, and its maximum is ${maximum.toFixed()}`];
};

const consentingEvents = new Set(['DemandRegistered', 'DemandRevised', 'CommitmentMade']);

/** Whether a version of the terms still counts. `answersCountFrom` is the oldest version that does. */
const isInForce = ({ answersCountFrom, termsVersion }: Purchase, version: number): boolean =>
  version >= answersCountFrom && version <= termsVersion;

/** Checks that a member consents to the terms that are in force, or to earlier ones that were no better for it. */
export const consentsToTerms: Invariant = ({ type, data: { termsVersion } }, after) => {
  if (!consentingEvents.has(type) || isInForce(after as Purchase, termsVersion as number)) return [];
  return [`it consents to version ${JSON.stringify(termsVersion)} of the terms, which is not in force`];
};
