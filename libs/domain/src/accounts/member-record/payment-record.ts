// A member's reliability by its account alone. A command can decide on it, since it needs no read model.
import { noteObligation, calculateReliability, reliabilityRules } from '@jointly/indicators';
import type { Obligation, Obligations, Reliability } from '@jointly/indicators';
import type { EnterpriseId, Instant } from '@jointly/kernel';
import { associationBook } from '../../framework/streams';
import type { AssociationRules } from '../../party-states/association/rules';
import { allItems } from '../state/items';
import type { AccountState } from '../state/account';
import { factsAboutBill } from './commitment';
import type { Counting } from './counting';

/** The debts on a member's account as the indicators see them, by the ids of their items. */
export function listObligations(account: AccountState, counting: Counting): Obligations {
  if (account.status === 'ABSENT') return {};
  const obligations: Record<string, Obligation> = {};
  for (const item of allItems(account.items)) {
    const facts = factsAboutBill(account, item, associationBook, counting);
    const obligation = facts.reduce(noteObligation, {})[item.itemId];
    if (obligation) obligations[item.itemId] = obligation;
  }
  return obligations;
}

/**
 * Computes a member's reliability from the debts on this account alone. It uses the usual formula, but leaves out the
 * member's bookings, its promises, and its debts in other books.
 */
export const computePaymentReliability = (
  account: AccountState,
  member: EnterpriseId,
  asOf: Instant,
  rules: AssociationRules,
  counting: Counting,
): Reliability =>
  calculateReliability({ [member]: listObligations(account, counting) }, member, asOf, reliabilityRules(rules));
