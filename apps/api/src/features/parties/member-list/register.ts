// Loads the register of enterprises with their delegates, decrypted and indexed. The import of a member list looks up
// each of its rows here.
import { getOrAdd } from '@jointly/kernel';
import { uniq } from 'es-toolkit';
import { associationStream, grantsIn, type AssociationState } from '@jointly/domain';
import { wholeList, type EnterpriseDocument, type MandateDocument, type PersonDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { memberNumberKey } from '@jointly/tables';
import { plain } from '../../../core/lists/search';
import { hasEnded } from '../has-ended';
import { findOwnerId } from '../member-numbers.queries';
import { loadLeftoverPersonFinder, type TakeLeftPerson } from './left-people';

/** A registered enterprise, with the details that a list may correct. */
export interface KnownMember extends Pick<EnterpriseDocument, 'membership' | 'memberNumber' | 'since'> {
  readonly id: string;
  readonly hasOwnNumber?: boolean;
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
  readonly members: readonly KnownMember[];
  /** The member numbers of all entries, joined duplicates included. */
  readonly numbers: readonly (string | null)[];
  /** Finds a person whom an interrupted import entered without giving them their mandate. */
  readonly takeLeftPerson: TakeLeftPerson;
  /** The people with a role, also one that waits for confirmation. */
  readonly officers: readonly KnownDelegate[];
  withId(id: string): KnownMember | undefined;
  /**
   * Finds a member by a member number such as "M-12", its registration number, or the text that was reserved in place of a number.
   */
  withNumber(number: string): Promise<KnownMember | undefined>;
  withMemberNumber(number: string): KnownMember | undefined;
  withName(name: string): readonly KnownMember[];
  withContact(contact: string): readonly KnownMember[];
}

export async function loadRegister(models: ReadModels): Promise<Register> {
  const { entries } = await models.directory.enterprises(wholeList);
  const personDocuments = await models.directory.people();
  const people = new Map(personDocuments.map((person) => [person.id, toKnownDelegate(person, models)]));
  const mandatesOf = buildLookup(await models.directory.mandates(), ({ enterpriseId }) => [enterpriseId]);
  const duplicates = await models.directory.enterprisesById(entries.flatMap(({ duplicateIds = [] }) => duplicateIds));
  const duplicatesOf = buildLookup(duplicates, ({ originalId }) => (originalId ? [originalId] : []));
  const members = entries.map((enterprise) =>
    toKnownMember(enterprise, duplicatesOf(enterprise.id), mandatesOf(enterprise.id), people, models),
  );

  // `lookupBy` indexes each member by its own key and by the keys of the duplicates that were joined to it. So the id,
  // the number and the name of a duplicate lead to its original.
  const lookupBy = (keyOf: (entry: Pick<KnownMember, 'id' | 'name' | 'memberNumber'>) => string | null) =>
    buildLookup(members, (member) => {
      const aliases = duplicatesOf(member.id).map((duplicate) => ({ ...duplicate, name: models.name(duplicate.name) }));
      return [member, ...aliases].flatMap((entry) => keyOf(entry) ?? []);
    });
  const byId = lookupBy(({ id }) => id);
  const byNumber = lookupBy(({ memberNumber }) => memberNumber && memberNumberKey(memberNumber));
  const byName = lookupBy(({ name }) => name && plain(name));
  return {
    members,
    numbers: [...entries, ...duplicates].map(({ memberNumber }) => memberNumber),
    withMemberNumber: (number) => byNumber(memberNumberKey(number))[0],
    takeLeftPerson: await loadLeftoverPersonFinder(people, models),
    officers: await loadOfficers(people, models),
    withId: (id) => byId(id)[0],
    withName: (name) => byName(plain(name)),
    withContact: buildLookup(members, ({ delegates }) => delegates.flatMap(({ contacts }) => contacts)),
    async withNumber(number) {
      const [byMemberNumber] = /^m[1-9]\d*$/.test(plain(number)) ? byNumber(memberNumberKey(number)) : [];
      if (byMemberNumber) return byMemberNumber;
      const ownerId = await findOwnerId(number, models);
      return ownerId === undefined ? undefined : byId(ownerId)[0];
    },
  };
}

function toKnownMember(
  { id, since, membership, memberNumber, hasOwnNumber = false, name, village }: EnterpriseDocument,
  duplicates: readonly EnterpriseDocument[],
  mandates: readonly MandateDocument[],
  people: ReadonlyMap<string, KnownDelegate>,
  models: ReadModels,
): KnownMember {
  const toPerson = ({ personId }: MandateDocument) => people.get(personId) ?? [];
  return {
    id,
    since,
    membership,
    memberNumber,
    hasOwnNumber,
    name: models.name(name),
    village: models.name(village),
    otherNames: duplicates.flatMap((duplicate) => models.name(duplicate.name) ?? []),
    delegates: mandates.filter((mandate) => !hasEnded(mandate, models.clock.now())).flatMap(toPerson),
    dismissed: mandates.filter(({ endedAt }) => endedAt !== null).flatMap(toPerson),
  };
}

async function loadOfficers(people: ReadonlyMap<string, KnownDelegate>, { association, load, clock }: ReadModels) {
  const { state } = await load<AssociationState>(associationStream(association));
  const grants = grantsIn(state).filter(({ end }) => end === undefined || clock.now() < end);
  const agents = new Set(grants.filter(({ role }) => role === 'CDA').map(({ personId }) => personId));
  return uniq(grants.map(({ personId }) => personId)).flatMap((id) => {
    const person = people.get(id);
    return person ? { ...person, isAgent: agents.has(id) } : [];
  });
}

/** Returns a function that finds the entries with a key. An entry can have several keys. */
function buildLookup<Entry>(entries: readonly Entry[], keysOf: (entry: Entry) => readonly string[]) {
  const index = new Map<string, Entry[]>();
  for (const entry of entries) for (const key of new Set(keysOf(entry))) getOrAdd(index, key, () => []).push(entry);
  return (key: string): readonly Entry[] => index.get(key) ?? [];
}

function toKnownDelegate(person: PersonDocument, { name: decrypt }: ReadModels): KnownDelegate {
  const contacts = [person.phone, person.newPhone, person.otherPhones, person.email, person.newEmail];
  return {
    id: person.id,
    name: decrypt(person.corrections?.name ?? person.name),
    confirmedName: decrypt(person.name),
    phone: decrypt(person.newPhone ?? person.phone),
    otherPhones: decrypt(person.otherPhones),
    email: decrypt(person.newEmail ?? person.email),
    sex: decrypt(person.sex),
    yearOfBirth: decrypt(person.yearOfBirth),
    contacts: contacts.flatMap((sealed) => decrypt(sealed)?.split(' ') ?? []),
  };
}
