// The first step of a bulk purchase: each invited member states its demand, which is the quantity that it intends to
// buy. A demand binds nobody. Once demand is closed, suppliers make offers for the sum of all demands, the "pool".
//
// A command checks who may send it (`allowed`), then its `rules` in their order, and then `decide` returns its events.
// A rule returns a refusal, or undefined if it has no objection.
import { accept, quantityFromDecimal, quantityToDecimal, type Refusal } from '@jointly/kernel';
import { requiresMembership, requiresRole } from '../../../../authority';
import type { ByEnterprise } from '../../../../framework/lookups';
import type { FieldValues } from '../../../../framework/schemas';
import { demandFields } from '../../events';
import { refusal } from '../../refusals';
import { memberQuantityRefusal } from '../../rules/packs';
import { demandPool } from '../../rules/pool';
import {
  currencyRefusal,
  demandIsOpen,
  hasDemand,
  isAboutTermsInForce,
  isInvited,
  type PurchaseRule,
} from '../../rules/purchase';
import type { Purchase } from '../../state/purchase';
import { memberPurchaseCommand, purchaseCommand } from '../purchase-command';

type DemandInput = FieldValues<typeof demandFields>;

/** Only invited members take part. A member that has a demand already passed this check when it first stated it. */
const mayTakePart: PurchaseRule<ByEnterprise> = (purchase, command, known) => {
  const hasStatedDemand = purchase.demands.has(command.data.enterpriseId);
  if (hasStatedDemand) return undefined;
  return isInvited(purchase, command, known);
};

/** The quantities must suit the item and its packages, and the price must be in the purchase's currency. */
const hasValidQuantitiesAndPrice: PurchaseRule<DemandInput> = (purchase, { data }) =>
  memberQuantityRefusal(purchase, data.quantity, 'quantity') ??
  memberQuantityRefusal(purchase, data.flexibleMaximum, 'flexibleMaximum') ??
  currencyRefusal(purchase, data.maximumUnitPrice, 'maximumUnitPrice') ??
  flexibleMaximumRefusal(data);

/**
 * A member may offer to buy more if that reaches a better price: "100 kg, or up to 120 kg". The 120 kg are its flexible
 * maximum, which can't be less than its quantity.
 */
function flexibleMaximumRefusal({ quantity, flexibleMaximum }: DemandInput): Refusal | undefined {
  if (!flexibleMaximum) return undefined;
  const isBelowQuantity = quantityToDecimal(flexibleMaximum).lt(quantity.value);
  return isBelowQuantity ? refusal('MAXIMUM_BELOW_QUANTITY') : undefined;
}

export const RegisterDemand = memberPurchaseCommand({
  type: 'RegisterDemand',
  description:
    'A member states what it intends to buy. This is not a commitment, and replaces its previous demand. After a change of terms, it also renews the member’s consent. One person is enough: it is the member’s own affair.',
  fields: demandFields,
  // A delegate who acts for the member needs a mandate with this scope.
  mandate: 'COMMIT',
  // Any earlier answer that was recorded from the member's signed paper and still waits for confirmation is rejected.
  replacesUnconfirmed: true,
  allowed: [requiresMembership],
  rules: [mayTakePart, demandIsOpen, isAboutTermsInForce, hasValidQuantitiesAndPrice],
  decide: ({ data }, purchase) => {
    const isRevision = purchase.demands.has(data.enterpriseId);
    return accept({ type: isRevision ? 'DemandRevised' : 'DemandRegistered', data });
  },
});

export const CloseDemand = purchaseCommand({
  type: 'CloseDemand',
  description:
    'A coordinator closes the demand before its deadline. One person is enough: members are bound only by what they asked for.',
  allowed: [requiresRole('COORDINATOR')],
  rules: [demandIsOpen, hasDemand],
  decide: (_command, purchase) => accept(demandClosedEvent(purchase, 'COORDINATOR')),
});

/** Builds the event that closes demand. It records the pooled quantity and the number of members that want it. */
export function demandClosedEvent(purchase: Purchase, closedBy: 'COORDINATOR' | 'DEADLINE') {
  const pool = demandPool(purchase);
  return {
    type: 'DemandClosed' as const,
    data: {
      purchaseId: purchase.purchaseId,
      by: closedBy,
      quantity: quantityFromDecimal(pool.quantity, purchase.item.unit),
      members: pool.members,
    },
  };
}
