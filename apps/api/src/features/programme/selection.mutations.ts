import { AdoptProgrammeStrategy, MarkCandidate, SelectClusters, SetSelectionCriteria } from '@jointly/domain';
import { mutation } from '../../core/commands/mutation';

export const selectionMutations = [
  ...[SetSelectionCriteria, MarkCandidate, SelectClusters, AdoptProgrammeStrategy].map((command) => mutation(command)),
];
