// What needed the approval of a second person can be taken back only with the approval of a second person.
import type { CommandDefinition, DomainEvent, StreamState } from '@jointly/kernel';
import { requiresBookkeeperRole, isNotClusterAgent } from './roles';
import { needsSecondPerson } from './second-person';

/**
 * Wraps a command that takes something back. If the original action took two people, the command waits until another
 * coordinator or treasurer approves it. A cluster development agent can't approve.
 * @param tookTwo says whether the original action took two people. It runs after the rules, so the stream exists.
 */
export const undoneByTwo = <
  Data,
  State,
  Existing extends State,
  Known extends Record<string, StreamState>,
  E extends DomainEvent,
>(
  definition: CommandDefinition<Data, State, Known, E>,
  tookTwo: (state: Existing, data: Data, known: Known) => unknown,
) =>
  needsSecondPerson(
    definition,
    (state, { data }, known) => tookTwo(state as Existing, data, known),
    (command, state, known) =>
      isNotClusterAgent(command, state, known) ?? requiresBookkeeperRole(command, state, known),
  );
