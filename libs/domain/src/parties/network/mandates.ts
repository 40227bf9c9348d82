// Turns the events of a network into commands that give and end its leader's mandates. A network can be a "branch" of a
// larger network, its "parent". The parent is told of every change, since its leader acts for the branch too.
import { partId, type EnterpriseId } from '@jointly/kernel';
import { defineProcessManager, type Reaction } from '../../framework/process-manager';
import type { Leadership, NetworkEvent } from './events';

/**
 * A leader gets one mandate from each enterprise in the network, like any delegate. So each action of the leader names
 * the enterprise that it is for, and counts for that one only.
 */
export const networkMandatesProcess = defineProcessManager<NetworkEvent>('network-mandates', {
  NetworkConfirmed: ({ data }) => [...mandatesGiven(data), ...parentUpdate(data)],
  LeaderDismissed: ({ data }) => [...mandatesEnded(data), ...parentUpdate(data)],
  NetworkJoined: ({ data }) => [
    ...mandatesGiven({ ...data, enterpriseIds: [data.enterpriseId] }),
    ...parentUpdate(data),
  ],
  NetworkLeft: ({ data: { enterpriseId, electionId, ...data } }) => [
    ...(electionId === undefined ? [] : [endMandate(enterpriseId, electionId)]),
    ...parentUpdate(data),
  ],
  NetworkListsRejected: ({ data }) => [...parentUpdate(data)],
  BranchFollowed: ({ data }) => [
    ...(data.ended ? mandatesEnded(data.ended) : []),
    ...mandatesGiven(data),
    // If the parent has a parent of its own, that network records the same branch too.
    ...parentUpdate({ ...data, networkId: data.branchId }),
  ],
});

interface LedEnterprises {
  readonly leadership?: Leadership;
  readonly enterpriseIds: readonly EnterpriseId[];
}

const mandatesGiven = ({ leadership, enterpriseIds }: LedEnterprises): Reaction[] =>
  leadership ? enterpriseIds.map((id) => giveMandate(id, leadership)) : [];

const mandatesEnded = ({ electionId, enterpriseIds }: { readonly electionId: string } & LedEnterprises): Reaction[] =>
  enterpriseIds.map((id) => endMandate(id, electionId));

/**
 * Builds the command that makes the parent, if there is one, record the present enterprises and leader of the branch.
 */
const parentUpdate = ({ parentId, networkId: branchId }: { readonly parentId?: string; readonly networkId: string }) =>
  parentId === undefined ? [] : [{ type: 'FollowBranch', data: { networkId: parentId, branchId } }];

const mandateIds = (enterpriseId: EnterpriseId, electionId: string) => ({
  enterpriseId,
  mandateId: partId('mandate', electionId, enterpriseId),
});

const giveMandate = (enterpriseId: EnterpriseId, { electionId, ...terms }: Leadership): Reaction => ({
  type: 'GiveMandate',
  data: { ...mandateIds(enterpriseId, electionId), ...terms },
});

const endMandate = (enterpriseId: EnterpriseId, electionId: string): Reaction => ({
  type: 'TakeMandateBack',
  data: mandateIds(enterpriseId, electionId),
});
