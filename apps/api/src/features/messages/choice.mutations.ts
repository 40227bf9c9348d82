import { ChangeLanguage, ChangeOwnContacts, ChooseMessages } from '@jointly/domain';
import { mutation } from '../../core/commands/mutation';
import { withContacts } from '../parties/contacts';

export const choiceMutations = [
  mutation(ChooseMessages),
  mutation(ChangeLanguage),
  mutation(ChangeOwnContacts, { normalize: withContacts }),
];
