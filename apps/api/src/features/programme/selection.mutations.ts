import { AdoptProgrammeStrategy, MarkCandidate, SelectClusters, SetSelectionCriteria } from '@jointly/domain';
import { mutation } from '../../core/commands/mutation';

export const selectionMutations = [
  mutation(SetSelectionCriteria),
  mutation(MarkCandidate),
  mutation(SelectClusters),
  mutation(AdoptProgrammeStrategy),
];
