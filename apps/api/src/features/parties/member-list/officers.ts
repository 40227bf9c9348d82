// Recognises an officer in a row of a list. A second entry would hide that the officer acts for the member.
import { intersection } from 'es-toolkit';
import { ifSet } from '@jointly/kernel';
import { plain, sameName } from '../../../core/lists/search';
import type { Listed } from './listed-member';
import type { KnownDelegate } from './register';

type Values = Readonly<Record<string, string>>;

/** Splits a name at blanks and commas, and brings each part into the form in which names are compared. */
function splitName(name: string | null): string[] {
  const parts = (name ?? '').split(/[\s,]+/).map((part) => plain(part));
  return parts.filter((part) => part !== '');
}

/** Whether two names have the same parts in any order. Lists write the family name first or last. */
export const hasSameParts = (left: string, right: string): boolean =>
  sameName(left, right) || splitName(left).sort().join() === splitName(right).sort().join();

const hasName = (officer: KnownDelegate, listedName: string): boolean =>
  [officer.name, officer.confirmedName].some((name) => name && hasSameParts(name, listedName));

/** Officers enter their own phone for members who have none, so a part of the name has to fit too. */
function hasContact({ name, contacts, isAgent }: KnownDelegate, row: Listed): boolean {
  const sharesName = intersection(splitName(name), splitName(row.person ?? row.name)).length > 0;
  const hasEmail = contacts.some((contact) => contact.toLowerCase() === row.email?.toLowerCase());
  if (sharesName) return hasEmail || intersection(contacts, row.phones ?? []).length > 0;
  return hasEmail && !row.person && !isAgent;
}

/** The only officer with the row's name and a contact of it, or else with one of the two. */
export function findOfficer(row: Listed, officers: readonly KnownDelegate[]): KnownDelegate | undefined {
  if (row.isNewPerson) return undefined;
  const byName = officers.filter((officer) => hasName(officer, row.person ?? row.name));
  const byContact = officers.filter((officer) => hasContact(officer, row));
  const byBoth = intersection(byName, byContact);
  const singleMatch = [byBoth, byName, byContact].find((matches) => matches.length === 1);
  return singleMatch?.[0];
}

const maxOtherPhones = 5;

/** A list only adds to what is known of an officer. The phone and the e-mail address for signing in stay. */
export function missingDetails(officer: KnownDelegate, row: Listed): Values {
  const newPhones = (row.phones ?? []).filter((phone) => !officer.contacts.includes(phone));
  const furtherPhones = officer.phone ? newPhones : newPhones.slice(1);
  const otherPhones = [...(officer.otherPhones?.split(' ') ?? []), ...furtherPhones].slice(0, maxOtherPhones).join(' ');
  return ifSet({
    phone: officer.phone ? undefined : newPhones[0],
    otherPhones: otherPhones === (officer.otherPhones ?? '') ? undefined : otherPhones,
    email: officer.email ? undefined : row.email,
    sex: officer.sex ? undefined : row.sex,
    yearOfBirth: officer.yearOfBirth ? undefined : row.yearOfBirth,
  });
}
