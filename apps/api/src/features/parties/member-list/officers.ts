// Recognises an officer of the association as the person in a row of an imported member list. If the officer were
// entered again as a new person, nobody could see that an officer acts for that member. A name alone is never enough,
// since the officer's sign-in codes would then go to a namesake's contacts.
import { intersection } from 'es-toolkit';
import { ifSet } from '@jointly/kernel';
import { plain, sameName } from '../../../core/lists/search';
import { listContacts, type Listed } from './listed-member';
import type { KnownDelegate } from './register';

type Values = Readonly<Record<string, string>>;

/** Splits a name at blanks and commas, and brings each part into the form in which names are compared. */
export function splitName(name: string | null): string[] {
  const parts = (name ?? '').split(/[\s,]+/).map((part) => plain(part));
  return parts.filter((part) => part !== '');
}

/** Whether two names have the same parts in any order. Lists write the family name first or last. */
export const hasSameParts = (left: string, right: string): boolean =>
  sameName(left, right) || splitName(left).sort().join() === splitName(right).sort().join();

const hasName = (officer: KnownDelegate, row: Listed): boolean =>
  [officer.name, officer.confirmedName].some((name) => name && hasSameParts(name, row.person ?? row.name));

/** Turns "Tola, Hawi" into "Hawi Tola". */
const inSpokenOrder = (name: string): string => name.split(/,\s*/).reverse().join(' ');

/** The order matters where a father's name follows one's own: "Kebede Abebe" can be the son of "Abebe Kebede". */
export const hasExactName = (person: KnownDelegate, row: Listed): boolean =>
  [person.name, person.confirmedName].some(
    (name) => name && sameName(inSpokenOrder(name), inSpokenOrder(row.person ?? row.name)),
  );

/**
 * Whether a contact in the row points to this officer. Officers enter their own phone for members who have none, so a
 * part of the name has to match too. An e-mail address alone is enough only if the row names no person and the officer
 * is no development agent. An officer's further numbers don't count, since no second person checks them.
 */
function hasContact({ name, phone, contacts, isAgent }: KnownDelegate, row: Listed): boolean {
  const sharesName = intersection(splitName(name), splitName(row.person ?? row.name)).length > 0;
  const hasEmail = contacts.some((contact) => contact.toLowerCase() === row.email?.toLowerCase());
  if (sharesName) return hasEmail || (phone !== null && listContacts(row).includes(phone));
  return hasEmail && !row.person && !isAgent;
}

function hasOnlyContactsOf({ contacts }: KnownDelegate, row: Listed): boolean {
  const knownContacts = contacts.map((contact) => contact.toLowerCase());
  return listContacts(row).every((contact) => knownContacts.includes(contact.toLowerCase()));
}

/**
 * Finds the officer who is the row's person: the chosen one, or the only one with the row's contact and name. A part of
 * the name is enough only if the row has no other contact, which could be a relative's.
 */
export function findOfficer(row: Listed, officers: readonly KnownDelegate[]): KnownDelegate | undefined {
  if (row.isNewPerson) return undefined;
  if (row.officerId) return officers.find(({ id }) => id === row.officerId);
  const byContact = officers.filter((officer) => hasContact(officer, row));
  const byWholeName = byContact.filter((officer) => hasExactName(officer, row));
  const byAllContacts = byContact.filter((officer) => hasOnlyContactsOf(officer, row));
  return [byWholeName, byAllContacts].find((matches) => matches.length === 1)?.[0];
}

/** Lists the officers who may be the row's person, so that the coordinator can choose one. */
export const listSimilarOfficers = (row: Listed, officers: readonly KnownDelegate[]): KnownDelegate[] =>
  officers.filter((officer) => hasName(officer, row) || hasContact(officer, row));

const maxOtherPhones = 5;

/**
 * Returns the row's details that the officer's entry still lacks. A list never replaces an officer's details, so the
 * phone and the e-mail address for signing in stay.
 */
export function missingDetails(officer: KnownDelegate, row: Listed): Values {
  const newPhones = (row.phones ?? []).filter((phone) => !officer.contacts.includes(phone));
  // If the officer has no main phone, the first new number becomes that.
  const furtherPhones = officer.phone ? newPhones : newPhones.slice(1);
  // `otherPhones` is one text with blanks between the numbers.
  const knownOtherPhones = officer.otherPhones?.split(' ') ?? [];
  const otherPhones = [...knownOtherPhones, ...furtherPhones].slice(0, maxOtherPhones).join(' ');
  const areOtherPhonesUnchanged = otherPhones === (officer.otherPhones ?? '');
  // `ifSet` leaves out the fields that are undefined.
  return ifSet({
    phone: officer.phone ? undefined : newPhones[0],
    otherPhones: areOtherPhonesUnchanged ? undefined : otherPhones,
    email: officer.email ? undefined : row.email,
    sex: officer.sex ? undefined : row.sex,
    yearOfBirth: officer.yearOfBirth ? undefined : row.yearOfBirth,
  });
}
