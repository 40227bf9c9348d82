// Defines the commands on the stream of a person whom their input names.
import type { PersonId } from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { withAssociation } from '../../framework/lookups';
import { personStream } from '../../framework/streams';
import type { PersonEvent } from './events';
import type { PersonState } from './state';

export const { command: personCommand, approval: personApproval } = commandsIn<
  PersonState,
  PersonEvent,
  AssociationLookups,
  { readonly personId: PersonId }
>({
  stream: ({ association, data }) => personStream(association, data.personId),
  lookups: withAssociation,
});
