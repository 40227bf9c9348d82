import { addMember } from './add';
import { duplicate } from './duplicate';
import { firm } from './firm';
import { importMembers } from './import/page';
import { members as allMembers } from './members';
import { network } from './network';
import { networks } from './networks';
import { suppliers } from './suppliers';
import { route, forCoordinators } from '../../page';
import { withEdit } from '../../parts/texts/editable';

/** `/members`: all members, one member, the forms to add some, suppliers, buyers and networks. */
export const members = route(
  {
    '': allMembers,
    new: addMember,
    suppliers: (visit) => suppliers(visit, 'suppliers'),
    buyers: (visit) => suppliers(visit, 'buyers'),
    networks,
    import: forCoordinators(importMembers),
    duplicate: forCoordinators(duplicate),
  },
  (visit, id) => (id.startsWith('network_') ? withEdit(network)(visit, id) : firm(visit, id)),
);
