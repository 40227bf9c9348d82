import { addMember } from './add';
import { duplicate } from './duplicate';
import { firm } from './firm';
import { importMembers } from './import/page';
import { invite } from './joining/invite';
import { joinRequests } from './joining/requests';
import { members as allMembers } from './members';
import { addNames } from './names/page';
import { network } from './network';
import { networks } from './networks';
import { person } from './person';
import { signingIn } from './signing-in';
import { supplier } from './supplier';
import { suppliers } from './suppliers';
import { route, forCoordinators, type Page } from '../../page';
import { withEdit } from '../../parts/texts/editable';

/** An id begins with its kind, as in "network_…". Any other id is that of a member. */
const pagesByPrefix = new Map<string, Page>([
  ['network', withEdit(network)],
  ['supplier', supplier],
  ['person', person],
]);

/** `/members`: all members, one member, the forms to add some, suppliers, buyers and networks. */
export const members = route(
  {
    '': allMembers,
    new: addMember,
    suppliers: (visit) => suppliers(visit, 'suppliers'),
    buyers: (visit) => suppliers(visit, 'buyers'),
    networks,
    invite,
    requests: joinRequests,
    names: forCoordinators(addNames),
    'signing-in': forCoordinators(signingIn),
    import: forCoordinators(importMembers),
    duplicate: forCoordinators(duplicate),
  },
  (visit, id) => {
    const prefix = id.slice(0, id.indexOf('_'));
    const page = pagesByPrefix.get(prefix) ?? firm;
    return page(visit, id);
  },
);
