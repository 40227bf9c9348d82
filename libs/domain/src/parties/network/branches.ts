// A branch is a network within a larger one, its parent. The parent's leader acts for the enterprises of a branch, as
// far as the branch's own leader can. The parent "follows" a branch by recording its enterprises and its leader.
import { sortBy } from 'es-toolkit';
import { accept, defineCommand, earliest, ifSet, partId, type StreamState } from '@jointly/kernel';
import { idSchema, objectSchema } from '../../framework/schemas';
import { networkStream } from '../../framework/streams';
import { systemOnly } from '../../framework/system-only';
import type { Branch, Network, NetworkState } from './state';
import type { Leadership, NetworkEvent } from './events';
import type { Static } from '@sinclair/typebox';

/**
 * Returns the latest election if it still waits for a second person. `awaits` has the ids of all that is unconfirmed.
 */
export const waitingElection = ({ leadership, awaits }: Network): Leadership | undefined =>
  leadership && awaits.has(leadership.electionId) ? leadership : undefined;

/** Returns the leader in office. While a new election waits for confirmation, that is still the previous leader. */
export const confirmedLeader = (network: Network): Leadership | undefined =>
  waitingElection(network) ? network.previous : network.leadership;

/**
 * Returns the rights of the parent's leader in a branch: the scopes that both leaders have, the lower of their limits,
 * and the earlier of their ends. Returns undefined if a leader is missing, or the two have no scope in common.
 */
function sharedLeadership(
  parentLeader: Leadership | undefined,
  branchLeader: Leadership | undefined,
): Leadership | undefined {
  const scopes = parentLeader?.scopes.filter((scope) => branchLeader?.scopes.includes(scope)) ?? [];
  if (!parentLeader || !branchLeader || scopes.length === 0) return undefined;
  // The largest amount that a leader can commit an enterprise to. The lower one of the two applies.
  const limits = [parentLeader.most, branchLeader.most].flatMap((limit) => limit ?? []);
  const [lowerLimit] = sortBy(limits, ['minor']);
  return {
    electionId: partId('election', parentLeader.electionId, branchLeader.electionId),
    personId: parentLeader.personId,
    start: parentLeader.start,
    scopes,
    ...ifSet({ most: lowerLimit }),
    end: earliest(parentLeader.end, branchLeader.end),
  };
}

/**
 * Builds the event by which the parent records a change of a branch, or of its own leader. In the event, `own` is the
 * branch's leader, `leadership` has the rights of the parent's leader, and `ended` lists the mandates that end.
 */
function branchFollowedEvent(
  { networkId, parentId, branches }: Network,
  branchId: string,
  { own: branchLeader, enterpriseIds }: Pick<Branch, 'own' | 'enterpriseIds'>,
  parentLeader: Leadership | undefined,
): NetworkEvent {
  const recordedBranch = branches.get(branchId);
  const leadership = sharedLeadership(parentLeader, branchLeader);
  const hasSameLeaders = leadership?.electionId === recordedBranch?.leadership?.electionId;
  // Under the same two leaders, only the mandates of enterprises that left the branch end. Otherwise all of them end.
  const currentIds: readonly string[] = enterpriseIds;
  const losesMandate = (id: string) => !hasSameLeaders || !currentIds.includes(id);
  const endedMandates = recordedBranch?.leadership && {
    electionId: recordedBranch.leadership.electionId,
    enterpriseIds: recordedBranch.enterpriseIds.filter(losesMandate),
  };
  const leaders = ifSet({ own: branchLeader, leadership, ended: endedMandates });
  const ids = { networkId, branchId, ...ifSet({ parentId }) };
  return { type: 'BranchFollowed', data: { ...ids, enterpriseIds: [...enterpriseIds], ...leaders } };
}

/** Builds a `BranchFollowed` event for each branch, for when the parent's leader changes. */
export const branchFollowedEvents = (network: Network, parentLeader: Leadership | undefined): NetworkEvent[] =>
  [...network.branches].map(([id, branch]) => branchFollowedEvent(network, id, branch, parentLeader));

const input = objectSchema({ networkId: idSchema, branchId: idSchema });

export const FollowBranch = defineCommand<
  Static<typeof input>,
  NetworkState,
  { readonly branch: StreamState<NetworkState> },
  NetworkEvent
>({
  type: 'FollowBranch',
  description: 'The system tells a larger network which enterprises are in one of its networks, and who leads them.',
  stream: ({ association, data }) => networkStream(association, data.networkId),
  lookups: ({ association, data }) => ({ branch: networkStream(association, data.branchId) }),
  input,
  policies: [systemOnly],
  decide: ({ data: { branchId } }, network, { branch: { state: branch } }) => {
    if (network.status === 'ABSENT' || branch.status === 'ABSENT') return accept();
    const branchLeader = confirmedLeader(branch);
    const confirmedEnterprises = branch.enterprises.filter((id) => !branch.awaits.has(id));
    const enterpriseIds = [...confirmedEnterprises].sort();
    const recordedBranch = network.branches.get(branchId);
    const hasSameLeader = recordedBranch?.own?.electionId === branchLeader?.electionId;
    const hasSameEnterprises = recordedBranch?.enterpriseIds.join() === enterpriseIds.join();
    if (hasSameLeader && hasSameEnterprises) return accept();
    const currentBranch = { enterpriseIds, ...ifSet({ own: branchLeader }) };
    return accept(branchFollowedEvent(network, branchId, currentBranch, confirmedLeader(network)));
  },
});
