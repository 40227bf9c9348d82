import { newDistributionId, ProposeDistribution } from '@jointly/domain';
import { distributionShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import type { PayloadField } from '../../core/commands/payload';
import { latestDistribution } from './sharing-out.queries';

const distribution: PayloadField = {
  field: 'distribution',
  type: distributionShape,
  // `id` is the id of the joint action whose surplus is shared.
  read: ({ id }, ask) => ask(latestDistribution, { id }),
};

export const returns = [distribution];

/** Mutations on how the surplus of a joint action is shared. */
export const sharingOutMutations = [
  mutation(ProposeDistribution, { returns, creates: ['distributionId', newDistributionId] }),
];
