import { Map, Set } from 'immutable';
import { ifSet, type EnterpriseId, type EventOf, type PersonId } from '@jointly/kernel';
import { evolveByType, unchanged } from '../../framework/fold-table';
import { BranchFollowed, type Leadership, type NetworkEvent } from './events';
import type { Absent } from '../../framework/existing';

// The state of a network: a group of enterprises that act through an elected leader. A second person must confirm each
// election, and each enterprise that joined on a signed list.
// `Map` and `Set` are those of Immutable.js, so `add`, `set` and `delete` return a changed copy.

/**
 * A smaller network within this one. `own` is the branch's own leader. `leadership` says what this network's leader may
 * do for the branch's enterprises.
 */
export type Branch = Pick<EventOf<typeof BranchFollowed>['data'], 'enterpriseIds' | 'own' | 'leadership'>;

export interface Network {
  readonly status: 'FORMED';
  readonly networkId: string;
  readonly parentId?: string;
  readonly branches: Map<string, Branch>;
  readonly enterprises: Set<EnterpriseId>;
  /** The latest election, even if it is unconfirmed or the leader's term has ended. */
  readonly leadership?: Leadership;
  /** The leader before the latest election, who stays in office while that election waits for confirmation. */
  readonly previous?: Leadership;
  /** The ids of the enterprises and of the election that wait for confirmation, each with the person who recorded it. */
  readonly awaits: Map<string, PersonId>;
  /** The enterprises that were recorded from signed lists while the last election waited. */
  readonly afterElection?: Set<EnterpriseId>;
}

export type NetworkState = Absent | Network;

export const evolveNetwork = evolveByType<NetworkState, NetworkEvent>({
  NetworkFormed: {
    creates: ({ data: { name: _, ...networkIds } }) => ({
      status: 'FORMED',
      ...networkIds,
      branches: Map(),
      enterprises: Set(),
      awaits: Map(),
    }),
  },
  NetworkJoined: ({ enterprises, awaits, ...network }, { data: { enterpriseId, consent }, metadata }) => {
    const withEnterprise = { ...network, enterprises: enterprises.add(enterpriseId), awaits };
    if (consent.how !== 'RECORDED_ON_BEHALF') return withEnterprise;
    const withWaitingEnterprise = { ...withEnterprise, awaits: awaits.set(enterpriseId, metadata.actor) };
    const electionWaits = network.leadership !== undefined && awaits.has(network.leadership.electionId);
    if (!electionWaits) return withWaitingEnterprise;
    return {
      ...withWaitingEnterprise,
      afterElection: (network.afterElection ?? Set<EnterpriseId>()).add(enterpriseId),
    };
  },
  TitleCorrected: unchanged,
  TextEdited: unchanged,
  NetworkLeft: ({ enterprises, awaits, ...network }, { data: { enterpriseId } }) => ({
    ...network,
    enterprises: enterprises.delete(enterpriseId),
    awaits: awaits.delete(enterpriseId),
  }),
  NetworkListsRejected: ({ enterprises, awaits, ...network }, { data: { enterpriseIds } }) => ({
    ...network,
    enterprises: enterprises.subtract(enterpriseIds),
    awaits: awaits.deleteAll(enterpriseIds),
  }),
  LeaderElected: ({ leadership: previous, afterElection: _, ...network }, { data: { leadership }, metadata }) => ({
    ...network,
    ...ifSet({ previous }),
    leadership,
    awaits: network.awaits.set(leadership.electionId, metadata.actor),
  }),
  NetworkConfirmed: (network, { data: { enterpriseIds, leadership } }) => ({
    ...network,
    awaits: network.awaits.deleteAll([...enterpriseIds, ...(leadership ? [leadership.electionId] : [])]),
  }),
  LeaderDismissed: ({ leadership, previous, ...network }, { data: { electionId } }) => {
    const remainingLeadership = [leadership, previous].find((leader) => leader && leader.electionId !== electionId);
    return { ...network, ...ifSet({ leadership: remainingLeadership }), awaits: network.awaits.delete(electionId) };
  },
  BranchFollowed: ({ branches, ...network }, { data: { branchId, enterpriseIds, own, leadership } }) => ({
    ...network,
    branches: branches.set(branchId, { enterpriseIds, ...ifSet({ own, leadership }) }),
  }),
});
