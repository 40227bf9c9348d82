import { DismissLeader, ElectLeader, FormNetwork, JoinNetwork, LeaveNetwork, newNetworkId } from '@jointly/domain';
import { networkShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';

const returns = [changedEntity(networkShape)];

/** Networks of enterprises and their leaders. */
export const networkMutations = [
  mutation(FormNetwork, { returns, creates: ['networkId', newNetworkId] }),
  mutation(JoinNetwork, { returns }),
  mutation(LeaveNetwork, { returns }),
  mutation(ElectLeader, { returns }),
  mutation(DismissLeader, { returns }),
];
