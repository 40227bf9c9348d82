// Appoints the people who operate the installation.
import type { Static } from '@sinclair/typebox';
import { accept, defineCommand, type Aggregate } from '@jointly/kernel';
import { lookUpPerson } from '../../framework/lookups';
import { operatorRefusal, personIsKnown, type PersonLookups } from '../../authority';
import { personIdSchema, objectSchema } from '../../framework/schemas';
import { platformStream } from '../../framework/streams';
import type { PlatformEvent, PlatformState } from '../../party-states/platform/state';

const input = objectSchema({ personId: personIdSchema });

/** The installation itself appoints the first operator, who is registered in the association `platform`. */
export const AppointOperator = defineCommand<Static<typeof input>, PlatformState, PersonLookups, PlatformEvent>({
  type: 'AppointOperator',
  description:
    'An operator makes a person an operator of the installation. One person is enough: operators have no rights in an association.',
  stream: platformStream,
  lookups: lookUpPerson,
  input,
  policies: [(command, platform) => operatorRefusal(platform, command), personIsKnown],
  decide: ({ data: { personId } }, { operators }) =>
    operators.includes(personId) ? accept() : accept({ type: 'OperatorAppointed', data: { personId } }),
});

export const platformAggregate: Aggregate<PlatformState, PlatformEvent> = {
  category: 'platform',
  initial: { operators: [] },
  evolve: ({ operators }, { data }) => ({ operators: [...operators, data.personId] }),
  commands: [AppointOperator],
};
