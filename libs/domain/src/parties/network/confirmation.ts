// Builds the events that confirm a network's members and its election, and those that end an election. A process reads
// these events, and gives or ends the leader's mandates: the rights to act for each enterprise.
// The network's `awaits` maps the id of each unconfirmed enterprise or election to the person who recorded it.
import { ifSet, type PersonId } from '@jointly/kernel';
import { branchFollowedEvents, confirmedLeader } from './branches';
import type { Leadership, NetworkEvent } from './events';
import { coveredByConfirmation, parentIdField } from './signed-lists';
import type { Network } from './state';

/** Builds the event that ends an election, and the mandates that it gave. There is no event without an election. */
export function dismissalEvents(network: Network, election: Leadership | undefined): NetworkEvent[] {
  const { networkId, enterprises } = network;
  if (!election) return [];
  const dismissal = { networkId, electionId: election.electionId, enterpriseIds: [...enterprises] };
  return [{ type: 'LeaderDismissed', data: { ...dismissal, ...parentIdField(network) } }];
}

/**
 * Builds the events by which `confirmer` confirms what other people recorded.
 * @param input names the elected person in `personId`, if the election is to be confirmed too
 */
export function confirmationEvents(
  network: Network,
  confirmer: PersonId,
  input: { readonly personId?: PersonId },
): NetworkEvent[] {
  const { networkId, leadership: latestElection, enterprises, awaits } = network;
  const recordersById = coveredByConfirmation(network, input);
  const confirmedNow = recordersById.filter((recorder) => recorder !== confirmer);
  const confirmsElection = latestElection !== undefined && confirmedNow.has(latestElection.electionId);
  const leadership = confirmsElection ? latestElection : confirmedLeader(network);

  const stillWaitingEnterprises = enterprises.filter((id) => awaits.has(id) && !confirmedNow.has(id));
  // A new leader gets a mandate of every confirmed enterprise. A sitting leader lacks only the newly confirmed ones.
  const mandatingEnterprises = confirmsElection
    ? enterprises.subtract(stillWaitingEnterprises)
    : enterprises.filter((id) => confirmedNow.has(id));

  const networkConfirmed: NetworkEvent = {
    type: 'NetworkConfirmed',
    data: {
      networkId,
      enterpriseIds: [...mandatingEnterprises],
      ...parentIdField(network),
      ...ifSet({ leadership }),
      ...(stillWaitingEnterprises.size > 0 && { othersWait: true as const }),
    },
  };
  if (!confirmsElection) return [networkConfirmed];

  // The new leader replaces the previous one, also in the smaller networks (branches) within this one.
  const previousLeaderDismissed = dismissalEvents(network, network.previous);
  return [...previousLeaderDismissed, networkConfirmed, ...branchFollowedEvents(network, latestElection)];
}
