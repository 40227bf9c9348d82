// The enterprises of a network that were recorded from signed lists, and wait for confirmation.
import { ifSet, type EnterpriseId, type PersonId } from '@jointly/kernel';
import { waitingElection } from './branches';
import type { NetworkEvent } from './events';
import type { Network } from './state';

/** Names the larger network, if there is one, in events that it has to learn of. */
export const parentIdField = ({ parentId }: Network) => ifSet({ parentId });

export const waitingEnterprises = ({ enterprises, awaits }: Network) => enterprises.filter((id) => awaits.has(id));

/** Whether this enterprise is the only one whose signed list still waits for confirmation. */
export const isLastToConfirm = ({ awaits, leadership }: Network, enterpriseId: EnterpriseId): boolean =>
  awaits.has(enterpriseId) && awaits.keySeq().every((id) => id === enterpriseId || id === leadership?.electionId);

/**
 * The entries of `awaits` that a confirmation covers: what was recorded from signed lists, and the election only if its
 * leader is named. An election does not cover lists that were recorded after it, since whoever confirms it may not have
 * seen them.
 */
export function coveredByConfirmation(network: Network, { personId }: { readonly personId?: PersonId }) {
  const election = waitingElection(network);
  if (!election) return network.awaits;
  const notCovered = election.personId === personId ? (network.afterElection ?? []) : [election.electionId];
  return network.awaits.deleteAll(notCovered);
}

/** Somebody who recorded some of the waiting enterprises withdraws those. Anybody else rejects all of them. */
export function listsRejectedEvent(network: Network, actor: PersonId): NetworkEvent {
  const waiting = waitingEnterprises(network);
  const recordedByActor = waiting.filter((id) => network.awaits.get(id) === actor);
  const enterpriseIds = [...(recordedByActor.isEmpty() ? waiting : recordedByActor)].sort();
  const othersWait = enterpriseIds.length < waiting.size && { othersWait: true as const };
  const rejection = { networkId: network.networkId, enterpriseIds, ...othersWait, ...parentIdField(network) };
  return { type: 'NetworkListsRejected', data: rejection };
}
