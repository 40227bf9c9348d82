import type { Page } from '../../page';
import { addMember } from './add';
import { clusters } from './clusters';
import { codes } from './codes';
import { duplicate } from './duplicate';
import { firm } from './firm';
import { importMembers } from './import/page';
import { lostPhone } from './lost-phone';
import { members as allMembers } from './members';
import { messages } from './messages';
import { myDetails } from './my-details';
import { network } from './network';
import { networks } from './networks';
import { officers } from './officers';
import { programKeys } from './program-keys';
import { settings } from './settings';
import { suppliers } from './suppliers';

/** Suppliers and networks were here before, and keep these addresses too. */
const settingsPages = {
  codes,
  'lost-phone': lostPhone,
  settings,
  messages,
  me: myDetails,
  clusters,
  networks,
  suppliers,
};

/** `/people`: officers, the association's rules, codes to sign in, messages and clusters. */
export const people: Page = async (visit, part) => {
  if (part === undefined) return officers(visit);
  if (part === 'keys') return programKeys(visit);
  return Object.hasOwn(settingsPages, part) ? settingsPages[part as keyof typeof settingsPages](visit) : undefined;
};

/** `/members`: all members, one member, the forms to add some, suppliers and networks. */
export const members: Page = async (visit, part, step) => {
  if (part === undefined) return allMembers(visit);
  if (part === 'new') return addMember(visit);
  if (part === 'suppliers') return suppliers(visit);
  if (part === 'networks') return networks(visit);
  if (part.startsWith('network_')) return network(visit, part);
  if (part !== 'import' && part !== 'duplicate') return firm(visit, part);
  if (!visit.who.me?.roles.includes('COORDINATOR')) return undefined;
  return part === 'import' ? importMembers(visit, step) : duplicate(visit);
};
