import { isCoordinator, type MemberVisit } from '../../visit';
import { membersByName } from './members-by-name';
import type { Named } from './parties';

/** Loads the members whose signed papers the viewer can record. Only coordinators can, and not for their own firms. */
export async function membersOnPaper(visit: MemberVisit): Promise<Named[]> {
  if (!isCoordinator(visit)) return [];
  const ownIds = new Set(visit.who.me?.enterprises.map(({ id }) => id));
  return (await membersByName(visit)).filter(({ id }) => !ownIds.has(id));
}
