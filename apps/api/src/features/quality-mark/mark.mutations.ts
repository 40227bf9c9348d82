import { newMarkId, SetUpQualityMark } from '@jointly/domain';
import { qualityMarkShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';

export const returns = [changedEntity(qualityMarkShape)];

/**
 * An audit proposes to give, suspend, restore or revoke a licence. Another person decides on this by the mutation
 * `decide`, as on all proposals.
 */
export const markMutations = [mutation(SetUpQualityMark, { returns, creates: ['markId', newMarkId] })];
