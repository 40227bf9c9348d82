// People whom a cluster's records name: who reports a target, who came to a training, and who led it.
import type { AssociationId, PersonId, Refusal, StreamState } from '@jointly/kernel';
import type { AssociationLookups } from '../authority';
import { withAssociation } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { personStream } from '../framework/streams';
import type { PersonState } from '../party-states/person/state';

export type PeopleLookups = AssociationLookups & Readonly<Record<string, StreamState>>;

/** The lookups and the rule of a command that names people. */
export function naming<Data>(peopleIn: (data: Data) => readonly (PersonId | undefined)[]) {
  // When a form is checked before it is filled in, reading a field of `data` throws. A copy of it has no such fields,
  // so it names nobody.
  const namedPeople = (data: Data) => peopleIn({ ...data }).filter((id) => id !== undefined);
  return {
    lookups: ({ association, data }: { readonly association: AssociationId; readonly data: Data }) => ({
      ...Object.fromEntries(namedPeople(data).map((id) => [`person ${id}`, personStream(association, id)])),
      ...withAssociation({ association, data }),
    }),
    areKnown: (_cluster: unknown, { data }: { readonly data: Data }, known: PeopleLookups): Refusal | undefined =>
      namedPeople(data).some((id) => (known[`person ${id}`]!.state as PersonState).status === 'ABSENT')
        ? noSuch('person')
        : undefined,
  };
}
