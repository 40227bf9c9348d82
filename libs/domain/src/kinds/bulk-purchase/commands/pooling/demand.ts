// Members state what they intend to buy, until demand closes.
import { accept, quantityOf, quantityToDecimal } from '@jointly/kernel';
import { requiresMembership, requiresRole } from '../../../../authority';
import type { ByEnterprise } from '../../../../framework/lookups';
import { demandFields } from '../../events';
import { refusal } from '../../refusals';
import { memberQuantityRefusal } from '../../rules/packs';
import { demandPool } from '../../rules/pool';
import {
  currencyRefusal,
  demandIsOpen,
  isAboutTermsInForce,
  isInvited,
  hasDemand,
  type PurchaseRule,
} from '../../rules/purchase';
import type { Purchase } from '../../state/purchase';
import { memberPurchaseCommand, purchaseCommand } from '../purchase-command';
import type { FieldValues } from '../../../../framework/schemas';

const hasRightUnits: PurchaseRule<FieldValues<typeof demandFields>> = (purchase, { data }) =>
  memberQuantityRefusal(purchase, data.quantity, 'quantity') ??
  memberQuantityRefusal(purchase, data.flexibleMaximum, 'flexibleMaximum') ??
  currencyRefusal(purchase, data.maximumUnitPrice, 'maximumUnitPrice') ??
  (data.flexibleMaximum && quantityToDecimal(data.flexibleMaximum).lt(data.quantity.value)
    ? refusal('MAXIMUM_BELOW_QUANTITY')
    : undefined);

/** A member that has a demand was invited before it stated it. */
const mayTakePart: PurchaseRule<ByEnterprise> = (purchase, command, known) =>
  purchase.demands.has(command.data.enterpriseId) ? undefined : isInvited(purchase, command, known);

export const RegisterDemand = memberPurchaseCommand({
  type: 'RegisterDemand',
  description:
    'A member states what it intends to buy. This is not a commitment, and replaces its previous demand. After a change of terms, it also renews the member’s consent. One person is enough: it is the member’s own affair.',
  fields: demandFields,
  mandate: 'COMMIT',
  replacesUnconfirmed: true,
  allowed: [requiresMembership],
  rules: [mayTakePart, demandIsOpen, isAboutTermsInForce, hasRightUnits],
  decide: ({ data }, { demands }) =>
    accept({ type: demands.has(data.enterpriseId) ? 'DemandRevised' : 'DemandRegistered', data }),
});

export const CloseDemand = purchaseCommand({
  type: 'CloseDemand',
  description:
    'A coordinator closes the demand before its deadline. One person is enough: members are bound only by what they asked for.',
  allowed: [requiresRole('COORDINATOR')],
  rules: [demandIsOpen, hasDemand],
  decide: (_command, purchase) => accept(demandClosedEvent(purchase, 'COORDINATOR')),
});

/** The event that closes demand, by a coordinator or at its deadline. */
export function demandClosedEvent(purchase: Purchase, by: 'COORDINATOR' | 'DEADLINE') {
  const { quantity, members } = demandPool(purchase);
  const pooled = { quantity: quantityOf(quantity, purchase.item.unit), members };
  return { type: 'DemandClosed' as const, data: { purchaseId: purchase.purchaseId, by, ...pooled } };
}
