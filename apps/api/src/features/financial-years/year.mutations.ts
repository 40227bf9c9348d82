import { CloseYear, ReopenYear, SetAccountNumbers, SetCategory } from '@jointly/domain';
import { mutation } from '../../core/commands/mutation';

export const yearMutations = [CloseYear, ReopenYear, SetAccountNumbers, SetCategory].map((command) =>
  mutation(command),
);
