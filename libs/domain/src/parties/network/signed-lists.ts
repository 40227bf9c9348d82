// The enterprises of a network that were recorded from signed lists, and wait for confirmation.
import { ifSet, type EnterpriseId, type PersonId } from '@jointly/kernel';
import type { NetworkEvent } from './events';
import type { Network } from './state';

export const parentIdField = ({ parentId }: Network) => ifSet({ parentId });

export const waitingEnterprises = ({ enterprises, awaits }: Network) => enterprises.filter((id) => awaits.has(id));

/** Whether this enterprise is the only one whose signed list still waits for confirmation. */
export const isLastToConfirm = ({ awaits, leadership }: Network, enterpriseId: EnterpriseId): boolean =>
  awaits.has(enterpriseId) && awaits.keySeq().every((id) => id === enterpriseId || id === leadership?.electionId);

/** Somebody who recorded some of the waiting enterprises withdraws those. Anybody else rejects all of them. */
export function listsRejectedEvent(network: Network, actor: PersonId): NetworkEvent {
  const waiting = waitingEnterprises(network);
  const own = waiting.filter((id) => network.awaits.get(id) === actor);
  const enterpriseIds = [...(own.isEmpty() ? waiting : own)].sort();
  const othersWait = enterpriseIds.length < waiting.size && { othersWait: true as const };
  const rejection = { networkId: network.networkId, enterpriseIds, ...othersWait, ...parentIdField(network) };
  return { type: 'NetworkListsRejected', data: rejection };
}
