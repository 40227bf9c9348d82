// People whom a cluster's records name: who reports a target, who came to a training, and who led it.
import type { AssociationId, PersonId, Refusal, StreamState } from '@jointly/kernel';
import type { AssociationLookups } from '../authority';
import { withAssociation } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { personStream } from '../framework/streams';
import type { PersonState } from '../party-states/person/state';

export type PeopleLookups = AssociationLookups & Readonly<Record<string, StreamState>>;

/**
 * For a command that names people, returns the `lookups` that load them and the rule `areKnown`, that they all exist.
 * @param listPeople returns the people that the command's input names
 */
export function definePeopleCheck<Data>(listPeople: (data: Data) => readonly (PersonId | undefined)[]) {
  // To find out whether a person may use a command, the API tries the command before its form is filled in. `data` is
  // then a stand-in that throws when a missing field is read. A plain copy of it does not throw, and names nobody.
  const namedPeople = (data: Data) => listPeople({ ...data }).filter((id) => id !== undefined);
  return {
    lookups: ({ association, data }: { readonly association: AssociationId; readonly data: Data }) => ({
      ...Object.fromEntries(namedPeople(data).map((id) => [`person ${id}`, personStream(association, id)])),
      ...withAssociation({ association, data }),
    }),
    areKnown: (_cluster: unknown, { data }: { readonly data: Data }, known: PeopleLookups): Refusal | undefined => {
      // People who are kept from an earlier record are not looked up. They were checked with that record.
      const findPerson = (id: PersonId) => known[`person ${id}`]?.state as PersonState | undefined;
      return namedPeople(data).some((id) => findPerson(id)?.status === 'ABSENT') ? noSuch('person') : undefined;
    },
  };
}
