// Checks the people whom a command names as custodians. Custodians hand an asset over and take it back.
import {
  orThrow,
  type AssociationId,
  type PersonId,
  type Policy,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import { noSuch } from '../../../../framework/refusals';
import type { PersonState } from '../../../../party-states/person/state';
import { personStream } from '../../../../framework/streams';

interface CustodiansInput {
  readonly custodians: readonly PersonId[];
}

/**
 * Returns the key under which a person's state is looked up. Clients choose the ids of people, so the prefix keeps an
 * id from colliding with another key, such as `association`.
 */
const lookupName = (person: PersonId): string => `custodian ${person}`;

/** Returns the streams of all named custodians, which are loaded before the command is decided. */
export const lookUpCustodians = ({
  association,
  data,
}: {
  readonly association: AssociationId;
  readonly data: CustodiansInput;
}): Readonly<Record<string, StreamId>> =>
  Object.fromEntries(data.custodians.map((person) => [lookupName(person), personStream(association, person)]));

/** Each named custodian must be registered in the association and not erased, so that the asset has a custodian. */
export const custodiansAreKnown: Policy<CustodiansInput, unknown, object> = ({ data }, _state, known) => {
  const people = known as Readonly<Record<string, StreamState<PersonState>>>;
  const unknownIndex = data.custodians.findIndex((person) => {
    const { state } = orThrow(people[lookupName(person)], 'the stream of a custodian');
    return state.status !== 'REGISTERED';
  });
  return unknownIndex < 0 ? undefined : noSuch('person', `custodians.${unknownIndex}`);
};
