import { CloseYear, ReopenYear, SetAccountNumbers } from '@jointly/domain';
import { mutation } from '../../core/commands/mutation';

export const yearMutations = [mutation(CloseYear), mutation(ReopenYear), mutation(SetAccountNumbers)];
