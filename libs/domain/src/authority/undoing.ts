// Undoing takes as many people as doing.
import type { CommandDefinition, DomainEvent, StreamState } from '@jointly/kernel';
import { isBookkeeper, isNotClusterAgent } from './roles';
import { needsSecondPerson } from './second-person';

/**
 * Makes a command that takes something back wait for another coordinator or treasurer, where that thing took two people.
 * @param tookTwo says whether it took two people. It is called after the command's rules, so the stream exists.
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
    (command, state, known) => isNotClusterAgent(command, state, known) ?? isBookkeeper(command, state, known),
  );
