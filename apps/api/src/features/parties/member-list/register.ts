// The register of enterprises, as a list of members is compared with it.
import { uniq } from 'es-toolkit';
import {
  associationStream,
  enterpriseStream,
  grantsIn,
  keepsReservedNumber,
  legalIdentityStream,
  type AssociationState,
  type EnterpriseState,
  type LegalIdentityState,
} from '@jointly/domain';
import { wholeList, type EnterpriseDocument, type MandateDocument, type PersonDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { plain } from '../../../core/lists/search';
import { hasEnded } from '../has-ended';
import { nextMemberNumber } from '../member-numbers.queries';
import { leftPeople, type TakeLeftPerson } from './left-people';

/** A registered enterprise, with the details that a list may correct. */
export interface KnownMember extends Pick<EnterpriseDocument, 'membership' | 'memberNumber' | 'since'> {
  readonly id: string;
  readonly name: string | null;
  readonly village: string | null;
  /** The names of the duplicates that were joined to it. */
  readonly otherNames?: readonly string[];
  readonly delegates: readonly KnownDelegate[];
  /** The people whose mandates somebody ended. */
  readonly dismissed: readonly KnownDelegate[];
}

/** A delegate of the enterprise. The mandate may still wait for confirmation. */
export interface KnownDelegate {
  /** True for a cluster development agent, who can't act for a member. */
  readonly isAgent?: boolean;
  readonly id: string;
  /** The latest name, which may still wait for a second person. */
  readonly name: string | null;
  readonly confirmedName: string | null;
  readonly phone: string | null;
  readonly otherPhones: string | null;
  readonly email: string | null;
  readonly sex: string | null;
  readonly yearOfBirth: string | null;
  /** All telephone numbers and e-mail addresses, whether they are confirmed or not. */
  readonly contacts: readonly string[];
}

export interface Register {
  readonly nextNumber: number;
  readonly takeLeftPerson: TakeLeftPerson;
  /** The people with a role, also one that waits for confirmation. */
  readonly officers: readonly KnownDelegate[];
  withId(id: string): KnownMember | undefined;
  /** By its member number or its registration number, or by what else it was registered under. */
  withNumber(number: string): Promise<KnownMember | undefined>;
  withName(name: string): readonly KnownMember[];
  withContact(contact: string): readonly KnownMember[];
}

export async function loadRegister(models: ReadModels): Promise<Register> {
  const { entries } = await models.directory.enterprises(wholeList);
  const people = new Map((await models.directory.people()).map((one) => [one.id, toKnownDelegate(one, models)]));
  const mandatesOf = buildLookup(await models.directory.mandates(), ({ enterpriseId }) => [enterpriseId]);
  const peopleOf = (id: string, fits: (mandate: MandateDocument) => boolean) =>
    mandatesOf(id).flatMap((mandate) => (fits(mandate) && people.get(mandate.personId)) || []);
  const joinedIds = entries.flatMap(({ duplicateIds = [] }) => duplicateIds);
  const duplicatesOf = buildLookup(await models.directory.enterprisesById(joinedIds), ({ originalId }) => [
    originalId!,
  ]);
  const all = entries.map(({ id, since, membership, memberNumber, name, village }) => ({
    id,
    since,
    membership,
    memberNumber,
    name: models.name(name),
    village: models.name(village),
    otherNames: duplicatesOf(id).flatMap((other) => models.name(other.name) ?? []),
    delegates: peopleOf(id, (mandate) => !hasEnded(mandate, models.clock.now())),
    dismissed: peopleOf(id, ({ endedAt }) => endedAt !== null),
  }));
  // The id, the number and the name of a duplicate lead to its original.
  const lookupBy = (keyOf: (entry: Pick<KnownMember, 'id' | 'name' | 'memberNumber'>) => string | null) =>
    buildLookup<KnownMember>(all, (one) =>
      [one, ...duplicatesOf(one.id).map((other) => ({ ...other, name: models.name(other.name) }))].flatMap(
        (entry) => keyOf(entry) ?? [],
      ),
    );
  const byId = lookupBy(({ id }) => id);
  const byNumber = lookupBy(({ memberNumber }) => memberNumber && plain(memberNumber));
  const byName = lookupBy(({ name }) => name && plain(name));
  return {
    nextNumber: nextMemberNumber([...entries, ...entries.flatMap(({ id }) => duplicatesOf(id))]),
    takeLeftPerson: await leftPeople(people, models),
    officers: await loadOfficers(people, models),
    withId: (id) => byId(id)[0],
    withName: (name) => byName(plain(name)),
    withContact: buildLookup(all, ({ delegates }) => delegates.flatMap(({ contacts }) => contacts)),
    withNumber: async (number) => byNumber(plain(number))[0] ?? byId((await findOwnerId(number, models)) ?? '')[0],
  };
}

async function loadOfficers(people: ReadonlyMap<string, KnownDelegate>, { association, load, clock }: ReadModels) {
  const { state } = await load<AssociationState>(associationStream(association));
  const grants = grantsIn(state).filter(({ end }) => end === undefined || clock.now() < end);
  const agents = new Set(grants.flatMap(({ personId, role }) => (role === 'CDA' ? personId : [])));
  return uniq(grants.map(({ personId }) => personId)).flatMap((id) => {
    const person = people.get(id);
    return person ? { ...person, isAgent: agents.has(id) } : [];
  });
}

/** The enterprise that the number is reserved for, unless a correction has freed the number. */
async function findOwnerId(number: string, models: ReadModels): Promise<string | undefined> {
  const { association } = models;
  const legalIdentity = models.legalIdentityKey(association, number);
  const { enterpriseId } = (await models.load<LegalIdentityState>(legalIdentityStream(association, legalIdentity)))
    .state;
  if (enterpriseId === undefined) return undefined;
  const owner = await models.load<EnterpriseState>(enterpriseStream(association, enterpriseId));
  return keepsReservedNumber(owner.state, legalIdentity) ? enterpriseId : undefined;
}

/** Returns a function that finds the entries with a key. An entry can have several keys. */
function buildLookup<Entry>(all: readonly Entry[], keysOf: (entry: Entry) => readonly string[]) {
  const index = new Map<string, Entry[]>();
  for (const entry of all)
    for (const key of new Set(keysOf(entry))) (index.get(key) ?? index.set(key, []).get(key)!).push(entry);
  return (key: string): readonly Entry[] => index.get(key) ?? [];
}

function toKnownDelegate(one: PersonDocument, { name: decrypt }: ReadModels): KnownDelegate {
  const contacts = [one.phone, one.newPhone, one.otherPhones, one.email, one.newEmail];
  return {
    id: one.id,
    name: decrypt(one.corrections?.name ?? one.name),
    confirmedName: decrypt(one.name),
    phone: decrypt(one.newPhone ?? one.phone),
    otherPhones: decrypt(one.otherPhones),
    email: decrypt(one.newEmail ?? one.email),
    sex: decrypt(one.sex),
    yearOfBirth: decrypt(one.yearOfBirth),
    contacts: contacts.flatMap((sealed) => decrypt(sealed)?.split(' ') ?? []),
  };
}
