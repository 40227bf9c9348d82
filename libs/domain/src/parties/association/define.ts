// Defines the commands on the association's own stream.
import { commandsIn } from '../../framework/commands-in';
import { associationStream } from '../../framework/streams';
import type { AssociationEvent } from '../../party-states/association/events';
import type { AssociationState } from '../../party-states/association/state';

export const { command: associationCommand, approval: associationApproval } = commandsIn<
  AssociationState,
  AssociationEvent,
  Record<never, never>
>({
  stream: ({ association }) => associationStream(association),
});
