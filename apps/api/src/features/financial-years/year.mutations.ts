import { CloseYear, ReopenYear, SetAccountNumbers, SetBankAccount, SetCategory } from '@jointly/domain';
import { mutation } from '../../core/commands/mutation';

export const yearMutations = [CloseYear, ReopenYear, SetAccountNumbers, SetBankAccount, SetCategory].map((command) =>
  mutation(command),
);
