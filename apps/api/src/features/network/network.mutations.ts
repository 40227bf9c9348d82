import { FormNetwork, newNetworkId } from '@jointly/domain';
import { networkShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';

export const returns = [changedEntity(networkShape)];

/** Networks of enterprises and their leaders. */
export const networkMutations = [mutation(FormNetwork, { returns, creates: ['networkId', newNetworkId] })];
