import { ChangeLanguage, ChangeOwnContacts, ChooseMessages } from '@jointly/domain';
import { mutation } from '../../core/commands/mutation';
import { withContacts } from '../parties/contacts';

/** The mutations with which people choose how they get messages, in which language, and at which contacts. */
export const choiceMutations = [
  mutation(ChooseMessages),
  mutation(ChangeLanguage),
  mutation(ChangeOwnContacts, { normalize: withContacts }),
];
