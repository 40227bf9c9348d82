// Finds the people who have an interest in a sale. A member's promise may come from a paper, a call or another of its
// delegates, so only the members' own streams name all of them.
import { compact, sumBy, uniq } from 'es-toolkit';
import { lookUpFurther, parseStreamId, type EnterpriseId, type Instant, type PersonId } from '@jointly/kernel';
import { listOfficers, type AssociationLookups } from '../../authority';
import { enterpriseStream } from '../../framework/streams';
import { isShared } from '../../joint-action/shared-gain';
import { everMandated, type EnterpriseState } from '../../party-states/enterprise/state';
import { mostInterested } from './events';
import { isKnownSeller } from './proof';
import { listShares } from './sharing';
import type { Sale } from './state';

/** Returns the states of these enterprises, in the same order. @throws LookupsMissing */
export function lookUpEnterprises(ids: readonly EnterpriseId[], known: AssociationLookups): EnterpriseState[] {
  const { association } = parseStreamId(known.association.stream);
  const streams = Object.fromEntries(ids.map((id) => [id, enterpriseStream(association, id)]));
  const enterprises = lookUpFurther<EnterpriseState>(known, streams);
  return ids.map((id) => enterprises[id]?.state ?? { status: 'ABSENT' });
}

/** Whether the person ever acted for a member that has promised or delivered goods. */
export function actsForSeller(sale: Sale, person: PersonId, known: AssociationLookups): boolean {
  if (isKnownSeller(sale, person)) return true;
  const deliverers = [...sale.deliveries.values()].map(({ enterpriseId }) => enterpriseId);
  const sellers = lookUpEnterprises(uniq([...sale.promises.keys(), ...deliverers]), known);
  return sellers.some((seller) => everMandated(seller, person));
}

/** The field of an event that lists who noted or checked the traders' prices although they act for a seller. */
export function findInterested(sale: Sale, known: AssociationLookups) {
  const people = uniq(compact([sale.priceCheck?.approvedBy, ...sale.gatePrices.map(({ notedBy }) => notedBy)]));
  const interestedIds = people.filter((person) => actsForSeller(sale, person, known)).slice(0, mostInterested);
  return interestedIds.length > 0 ? { interestedIds } : {};
}

/**
 * Whether new income would give an officer's firm a gain that the other members don't share. A correction that only
 * divides the same income anew has passed the own-firm rule, which does not see payments.
 */
export function singlesOutOfficersFirm(sale: Sale, now: Instant, known: AssociationLookups): boolean {
  const shares = listShares(sale);
  const sharedIncome = sumBy([...sale.credits.values()], ({ share }) => share?.proceeds.minor ?? 0);
  if (sumBy(shares, ({ proceeds }) => proceeds.minor) === sharedIncome) return false;
  const changes = shares.filter(({ amount }) => amount.minor !== 0);
  const effects = new Map(changes.map(({ enterpriseId, amount }) => [enterpriseId, { isGain: amount.minor > 0 }]));
  if (isShared(effects)) return false;
  const gainerIds = [...effects].filter(([, { isGain }]) => isGain).map(([id]) => id);
  const officers = listOfficers(known, now);
  return lookUpEnterprises(gainerIds, known).some((firm) => officers.some((officer) => everMandated(firm, officer)));
}
