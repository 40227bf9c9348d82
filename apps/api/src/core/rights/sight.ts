// Decides how an audit permit or a firm of their own changes what a person sees in one joint action or book.
import { checkingRoles } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { isIdOf, listKindsWhere } from '@jointly/kernel';
import { exposesMember, isTrade, listBilledMembers, listTradingMembers } from './small-groups';

/**
 * - `BY_ROLE`: the person's roles decide.
 * - `NO_TOTALS`: a role would show the totals, but they give a competitor's amounts away.
 * - `AUDIT`: a permit opens all that the read models have about it.
 * - `AUDIT_OF_PERIOD`: a permit opens only the fields that answer for its period.
 */
export type Sight = 'BY_ROLE' | 'NO_TOTALS' | 'AUDIT' | 'AUDIT_OF_PERIOD';

const lastingKinds = listKindsWhere({
  bulkPurchase: false,
  orderRound: false,
  sharedAsset: true,
  consortium: true,
  jointSale: false,
  campaign: false,
  recordedAction: false,
});

/** Whether this is the id of something that goes on for years: a shared asset, a consortium or a quality mark. */
export const isLasting = (id: string): boolean => isIdOf(id, ...lastingKinds) || id.startsWith('mark_');

interface Officer {
  readonly seesTotals: boolean;
  holds(...roles: typeof checkingRoles): boolean;
  ownEnterprises(): Promise<readonly string[]>;
}

/** The sight of a person who neither keeps the books of this joint action nor audits it. */
export async function findSightByRole(officer: Officer, id: string, models: ReadModels): Promise<Sight> {
  const own = officer.seesTotals && isTrade(id) ? await officer.ownEnterprises() : [];
  if (own.length === 0) return 'BY_ROLE';
  // Whoever checks orders, deliveries and invoices needs their totals until the members are billed.
  const listMembers = officer.holds(...checkingRoles) ? listBilledMembers : listTradingMembers;
  return exposesMember(await listMembers(id, models), own) ? 'NO_TOTALS' : 'BY_ROLE';
}
