// Recognises an officer in a row of a list. A second entry would hide that the officer acts for the member.
import { intersection } from 'es-toolkit';
import { ifSet } from '@jointly/kernel';
import { plain, sameName } from '../../../core/lists/search';
import type { Listed } from './listed-member';
import type { KnownDelegate } from './register';

type Values = Readonly<Record<string, string>>;

const partsOf = (name: string | null): string[] => (name ?? '').split(/[\s,]+/).flatMap((part) => plain(part) || []);

/** Lists write the family name first or last. */
export const hasSameParts = (one: string, other: string): boolean =>
  sameName(one, other) || partsOf(one).sort().join() === partsOf(other).sort().join();

const hasName = ({ name, confirmedName }: KnownDelegate, listed: string): boolean =>
  [name, confirmedName].some((one) => one && hasSameParts(one, listed));

/** Officers enter their own phone for members who have none, so a part of the name has to fit too. */
function hasContact({ name, contacts, isAgent }: KnownDelegate, row: Listed): boolean {
  const sharesName = intersection(partsOf(name), partsOf(row.person ?? row.name)).length > 0;
  const hasEmail = contacts.some((contact) => contact.toLowerCase() === row.email?.toLowerCase());
  if (sharesName) return hasEmail || intersection(contacts, row.phones ?? []).length > 0;
  return hasEmail && !row.person && !isAgent;
}

/** The only officer with the row's name and a contact of it, or else with one of the two. */
export function findOfficer(row: Listed, officers: readonly KnownDelegate[]): KnownDelegate | undefined {
  if (row.isNewPerson) return undefined;
  const named = officers.filter((officer) => hasName(officer, row.person ?? row.name));
  const reached = officers.filter((officer) => hasContact(officer, row));
  return [intersection(named, reached), named, reached].find(({ length }) => length === 1)?.[0];
}

/** A list only adds to what is known of an officer. The phone and the e-mail address for signing in stay. */
export function missingDetails(officer: KnownDelegate, row: Listed): Values {
  const phones = (row.phones ?? []).filter((phone) => !officer.contacts.includes(phone));
  const others = officer.phone ? phones : phones.slice(1);
  const otherPhones = [...(officer.otherPhones?.split(' ') ?? []), ...others].slice(0, 5).join(' ');
  return ifSet({
    phone: officer.phone ? undefined : phones[0],
    otherPhones: otherPhones === (officer.otherPhones ?? '') ? undefined : otherPhones,
    email: officer.email ? undefined : row.email,
    sex: officer.sex ? undefined : row.sex,
    yearOfBirth: officer.yearOfBirth ? undefined : row.yearOfBirth,
  });
}
