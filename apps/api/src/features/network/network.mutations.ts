import { FormNetwork, newNetworkId } from '@jointly/domain';
import { networkShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';

/** The payload of each mutation on a network offers the changed network. */
export const returns = [changedEntity(networkShape)];

/** The mutations on networks that need options. The module generates the others from their commands. */
export const networkMutations = [mutation(FormNetwork, { returns, creates: ['networkId', newNetworkId] })];
