import {
  AllowArchive,
  AllowErasure,
  CloseAssociation,
  ReopenAssociation,
  WithdrawLeavingConsent,
} from '@jointly/domain';
import { mutation } from '../../core/commands/mutation';

export const leavingMutations = [
  mutation(AllowArchive),
  mutation(CloseAssociation),
  mutation(ReopenAssociation, { handle: ({ send }) => send(ReopenAssociation, { debtors: [] }) }),
  mutation(AllowErasure),
  mutation(WithdrawLeavingConsent),
];
