// The members against which participation in a period is measured.
import { wasMemberDuring, type Period } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { earliest, idsOf, later, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { EnterpriseDocument } from '@jointly/read-models';

/**
 * Lists those that were members at any time in the period. A consortium itself is not counted, since its members are.
 * @param asOf later admissions and departures are ignored
 */
export function listMembersDuring(
  enterprises: readonly EnterpriseDocument[],
  period: Period,
  asOf?: Instant | null,
): EnterpriseId[] {
  // `asOf` is inclusive, and a period's end is not.
  const knownPeriod = asOf
    ? { from: earliest(period.from, asOf), until: earliest(period.until, later(asOf, 1)) }
    : period;
  const wasMember = ({ memberships }: EnterpriseDocument) =>
    memberships.some(({ start, end }) => wasMemberDuring({ from: start, until: end }, knownPeriod));
  return idsOf(enterprises.filter(({ kind, originalId }) => kind !== 'CONSORTIUM' && !originalId).filter(wasMember));
}

/** Moves the first admission back where a record shows that members were entered late. */
export async function withEarlierAdmissions(
  enterprises: readonly EnterpriseDocument[],
  { periods }: ReadModels,
  asOf?: Instant,
): Promise<EnterpriseDocument[]> {
  const starts = await periods.earlierStarts(asOf);
  return enterprises.map((enterprise) => {
    const start = starts.get(enterprise.id);
    const [first, ...laterOnes] = enterprise.memberships;
    if (!start || !first || enterprise.originalId) return enterprise;
    return { ...enterprise, memberships: [{ ...first, start }, ...laterOnes] };
  });
}
