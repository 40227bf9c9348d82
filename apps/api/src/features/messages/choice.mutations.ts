import { ChangeLanguage, ChangeOwnContacts, ChooseMessages } from '@jointly/domain';
import { mutation } from '../../core/commands/mutation';
import { withContacts } from '../parties/contacts';

export const choiceMutations = [
  mutation(ChooseMessages),
  mutation(ChangeLanguage),
  // `normalize` only applies to mutations with a handler.
  mutation(ChangeOwnContacts, { normalize: withContacts, handle: ({ send }, data) => send(ChangeOwnContacts, data) }),
];
