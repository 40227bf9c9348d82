// Enterprises can join a network by signing a list, which one person records and a second person confirms. An election
// needs such a confirmation too. Until then, the network's `awaits` maps the id of each such enterprise, and of the
// election, to the person who recorded it.
import { ifSet, type EnterpriseId, type PersonId } from '@jointly/kernel';
import { waitingElection } from './branches';
import type { NetworkEvent } from './events';
import type { Network } from './state';

/** Returns `{ parentId }` for an event if the network belongs to a larger one, and otherwise an empty object. */
export const parentIdField = ({ parentId }: Network) => ifSet({ parentId });

export const waitingEnterprises = ({ enterprises, awaits }: Network) => enterprises.filter((id) => awaits.has(id));

/** Whether this enterprise is the only one whose signed list still waits for confirmation. */
export function isLastToConfirm({ awaits, leadership }: Network, enterpriseId: EnterpriseId): boolean {
  if (!awaits.has(enterpriseId)) return false;
  const waitingEnterpriseIds = [...awaits.keys()].filter((id) => id !== leadership?.electionId);
  return waitingEnterpriseIds.every((id) => id === enterpriseId);
}

/**
 * Returns the entries of `awaits` that a confirmation covers.
 * - If the confirmation names the elected person, it covers the election and the enterprises that were recorded before
 *   the election. The person who confirms may not have seen the later ones.
 * - Otherwise it covers all waiting enterprises, but not the election.
 */
export function coveredByConfirmation(network: Network, { personId }: { readonly personId?: PersonId }) {
  const election = waitingElection(network);
  if (!election) return network.awaits;
  const namesElectedPerson = election.personId === personId;
  const uncoveredIds = namesElectedPerson ? (network.afterElection ?? []) : [election.electionId];
  // The map is immutable, so `deleteAll` returns a copy without these ids.
  return network.awaits.deleteAll(uncoveredIds);
}

/** Builds the event that rejects the waiting enterprises that the actor recorded, or all if the actor recorded none. */
export function listsRejectedEvent(network: Network, actor: PersonId): NetworkEvent {
  const waitingIds = waitingEnterprises(network);
  const recordedByActor = waitingIds.filter((id) => network.awaits.get(id) === actor);
  const rejectedIds = recordedByActor.isEmpty() ? waitingIds : recordedByActor;
  const enterpriseIds = [...rejectedIds].sort();
  const othersWait = enterpriseIds.length < waitingIds.size && { othersWait: true as const };
  const rejection = { networkId: network.networkId, enterpriseIds, ...othersWait, ...parentIdField(network) };
  return { type: 'NetworkListsRejected', data: rejection };
}
