// Notes when somebody stops being a coordinator or treasurer. Some things end with that role, such as a key that the
// person made for a program. They must stay ended even if the person gets the role back.
// A grant gives a role to a person. A revision is the number of an event in the association's stream.
import type { Instant, PersonId, RecordedEvent } from '@jointly/kernel';
import { holdsRole, isLimited, type Role, type RoleGrant } from './roles';

export const bookkeepingRoles: readonly Role[] = ['COORDINATOR', 'TREASURER'];

export interface WithGrants {
  readonly grants: readonly RoleGrant[];
  /** For former coordinators and treasurers: the latest revision at which they were found to be neither. */
  readonly leftOffice?: Readonly<Record<PersonId, number>>;
}

/**
 * The state with the new grants. It notes in `leftOffice` who was a coordinator or treasurer and is neither now. A role
 * that has ended by its date is noted at the next change of any role.
 */
export function withGrants<State extends WithGrants>(
  state: State,
  grants: readonly RoleGrant[],
  { revision, recordedAt }: Pick<RecordedEvent, 'revision' | 'recordedAt'>,
): State {
  // Somebody stays in office only if they hold such a role now by both the old grants and the new ones.
  const staysInOffice = (person: PersonId) =>
    holdsRole(state.grants, person, bookkeepingRoles, recordedAt) &&
    holdsRole(grants, person, bookkeepingRoles, recordedAt);
  // Only grants that were confirmed (no `awaits`) and apply to the whole association count as an office.
  const leavers = state.grants
    .filter((grant) => bookkeepingRoles.includes(grant.role) && !grant.awaits && !isLimited(grant))
    .filter(({ personId }) => !staysInOffice(personId))
    .map(({ personId }) => [personId, revision] as const);
  if (leavers.length === 0) return { ...state, grants };
  return { ...state, grants, leftOffice: { ...state.leftOffice, ...Object.fromEntries(leavers) } };
}

/** Whether the person has been a coordinator or treasurer without a break since this revision. */
export function keepsBooksSince(
  { grants = [], leftOffice }: Partial<WithGrants> & { readonly status: string },
  person: PersonId,
  revision: number,
  now: Instant,
): boolean {
  const leftAtRevision = leftOffice?.[person];
  const hasLeftSince = leftAtRevision !== undefined && leftAtRevision > revision;
  return holdsRole(grants, person, bookkeepingRoles, now) && !hasLeftSince;
}
