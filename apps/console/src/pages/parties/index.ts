import type { Page } from '../../page';
import { addMember } from './add';
import { codes } from './codes';
import { firm } from './firm';
import { importMembers } from './import/page';
import { lostPhone } from './lost-phone';
import { members as allMembers } from './members';
import { messages } from './messages';
import { networks } from './networks';
import { officers } from './officers';
import { settings } from './settings';
import { suppliers } from './suppliers';

/** `/people`: officers, codes to sign in, the association's rules, messages, networks and suppliers. */
export const people: Page = async (visit, part) => {
  if (part === undefined) return officers(visit);
  if (part === 'codes') return codes(visit);
  if (part === 'lost-phone') return lostPhone(visit);
  if (part === 'settings') return settings(visit);
  if (part === 'messages') return messages(visit);
  if (part === 'networks') return networks(visit);
  return part === 'suppliers' ? suppliers(visit) : undefined;
};

/** `/members`: all members, one member, or the forms to add some. */
export const members: Page = async (visit, part) => {
  if (part === undefined) return allMembers(visit);
  if (part === 'new') return addMember(visit);
  if (part !== 'import') return firm(visit, part);
  return visit.who.me?.roles.includes('COORDINATOR') ? importMembers(visit) : undefined;
};
