import { route } from '../../page';
import { clusters } from './clusters';
import { codes } from './codes';
import { leaving } from './leaving';
import { lostPhone } from './lost-phone';
import { messages } from './messages';
import { myDetails } from './my-details';
import { officers } from './officers';
import { programKeys } from './program-keys';
import { settings } from './settings';

/** `/people`: officers, the association's rules, codes to sign in, messages and clusters. */
export const people = route({
  '': officers,
  keys: programKeys,
  codes,
  'lost-phone': lostPhone,
  settings,
  messages,
  me: myDetails,
  clusters,
  leaving,
});
