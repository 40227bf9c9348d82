import type { Page } from '../../page';
import { addMember } from './add';
import { duplicate } from './duplicate';
import { firm } from './firm';
import { importMembers } from './import/page';
import { members as allMembers } from './members';
import { network } from './network';
import { networks } from './networks';
import { suppliers } from './suppliers';
import { isCoordinator } from '../../visit';

/** `/members`: all members, one member, the forms to add some, suppliers and networks. */
export const members: Page = async (visit, part, step) => {
  if (part === undefined) return allMembers(visit);
  if (part === 'new') return addMember(visit);
  if (part === 'suppliers') return suppliers(visit);
  if (part === 'networks') return networks(visit);
  if (part.startsWith('network_')) return network(visit, part);
  if (part !== 'import' && part !== 'duplicate') return firm(visit, part);
  if (!isCoordinator(visit)) return undefined;
  return part === 'import' ? importMembers(visit, step) : duplicate(visit);
};
