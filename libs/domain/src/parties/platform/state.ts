// The events and the state of the installation: the people who operate it.
import { defineEvent, type EventOf, type PersonId } from '@jointly/kernel';
import { evolveByType } from '../../framework/fold-table';
import { personIdSchema } from '../../framework/schemas';

export const OperatorAppointed = defineEvent(
  'OperatorAppointed',
  'A person became an operator of the installation. Operators create associations and have no say in them.',
  { personId: personIdSchema },
);

export const platformEvents = [OperatorAppointed];

export type PlatformEvent = EventOf<typeof platformEvents>;

export interface PlatformState {
  readonly operators: readonly PersonId[];
}

export const noOperators: PlatformState = { operators: [] };

export const evolvePlatform = evolveByType<PlatformState, PlatformEvent>({
  OperatorAppointed: ({ operators }, { data }) => ({ operators: [...operators, data.personId] }),
});
