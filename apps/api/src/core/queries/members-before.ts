// Who was a member just before a moment.
import { idsOf, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { EnterpriseDocument } from '@jointly/read-models';

export const wasMemberBefore = ({ memberships }: EnterpriseDocument, end: Instant): boolean =>
  memberships.some((span) => span.start < end && (span.end === null || span.end >= end));

/** A consortium itself is not counted as a member, since its members are. */
export const listMembersBefore = (enterprises: readonly EnterpriseDocument[], end: Instant): EnterpriseId[] =>
  idsOf(enterprises.filter((enterprise) => enterprise.kind !== 'CONSORTIUM' && wasMemberBefore(enterprise, end)));
