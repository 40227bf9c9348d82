// Checks the people who are named as custodians of an asset.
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

interface Named {
  readonly custodians: readonly PersonId[];
}

/** The name of a person's lookup. Clients choose the ids, so the prefix keeps them from replacing another lookup. */
const lookupName = (person: PersonId): string => `custodian ${person}`;

/** The streams of all named people. */
export const lookUpCustodians = ({
  association,
  data,
}: {
  readonly association: AssociationId;
  readonly data: Named;
}): Readonly<Record<string, StreamId>> =>
  Object.fromEntries(data.custodians.map((person) => [lookupName(person), personStream(association, person)]));

/** Each of them must be registered here and not erased, so that an asset always has a custodian. */
export const custodiansAreKnown: Policy<Named, unknown, object> = ({ data }, _state, known) => {
  const people = known as Readonly<Record<string, StreamState<PersonState>>>;
  const unknownIndex = data.custodians.findIndex((person) => {
    const { state } = orThrow(people[lookupName(person)], 'the stream of a custodian');
    return state.status !== 'REGISTERED';
  });
  return unknownIndex < 0 ? undefined : noSuch('person', `custodians.${unknownIndex}`);
};
