// The events and the state of the installation: the people who operate it.
import { defineEvent, type EventOf, type PersonId } from '@jointly/kernel';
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
