// Defines the commands on the stream of a person whom their input names.
import type { PersonId, Command } from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { withAssociation } from '../../framework/lookups';
import { personStream } from '../../framework/streams';
import type { PersonEvent } from '../../party-states/person/events';
import type { PersonState } from '../../party-states/person/state';
import { systemOnly } from '../../framework/system-only';

type NamesPerson = { readonly personId: PersonId };

const stream = ({ association, data }: Command<NamesPerson>) => personStream(association, data.personId);

export const { command: personCommand, approval: personApproval } = commandsIn<
  PersonState,
  PersonEvent,
  AssociationLookups,
  NamesPerson
>({
  stream,
  lookups: withAssociation,
});

export const { command: personSystemCommand } = commandsIn<PersonState, PersonEvent, Record<never, never>, NamesPerson>(
  {
    stream,
    allowed: [systemOnly],
  },
);
