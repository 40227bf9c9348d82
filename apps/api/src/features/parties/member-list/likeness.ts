// The signs that a row of a list is a certain member in the register, and the signs that it is another one.
import { uniq } from 'es-toolkit';
import { isAlike, plain, sameName } from '../../../core/lists/search';
import { findDifferences, listContacts } from './differences';
import type { Listed } from './listed-member';
import { hasSameParts } from './officers';
import type { KnownMember, Register } from './register';

/** The most members that are compared with a row for one name or one contact. */
const maxCandidates = 20;

/**
 * The members that a row may be: those with its name, those with one of its contacts and nearly its name, and
 * `numberHolder`, which was once registered under its number or name.
 */
export function findSimilarMembers(
  row: Listed,
  register: Register,
  numberHolder: KnownMember | undefined,
): KnownMember[] {
  const withContact = listContacts(row).flatMap((contact) => register.withContact(contact).slice(0, maxCandidates));
  const withSimilarName = withContact.filter(({ name }) => name !== null && isAlike(name, row.name));
  const withSameName = register.withName(row.name).slice(0, maxCandidates);
  return uniq([...withSameName, ...withSimilarName, ...(numberHolder ? [numberHolder] : [])]);
}

export const hasName = (row: Listed, member: KnownMember): boolean =>
  member.name !== null && sameName(member.name, row.name);

/** Whether more than the member's name is the same: a telephone number, an e-mail address, or who acts for it. */
export function isConfirmed(row: Listed, { delegates }: KnownMember): boolean {
  return delegates.some(({ name, contacts }) => {
    if (listContacts(row).some((contact) => contacts.includes(contact))) return true;
    // A person with the member's own name confirms nothing.
    if (!name || !row.person || sameName(row.person, row.name)) return false;
    return hasSameParts(name, row.person);
  });
}

/** Relatives can share a name and a phone. Another year of birth or another sex tells them apart. */
export function isAnotherPerson(row: Listed, member: KnownMember): boolean {
  const { delegate, person: changedDetails } = findDifferences(row, member);
  return (['yearOfBirth', 'sex'] as const).some((detail) => delegate?.[detail] && changedDetails[detail]);
}

/**
 * Whether the row has another village, other contacts or another person than the register. Call it only for a member
 * that `isConfirmed` rejects, since it assumes that none of the contacts are the same.
 */
export function contradicts(row: Listed, { village, delegates }: KnownMember): boolean {
  if (village && row.village && !sameName(village, row.village)) return true;
  const bothHaveContacts = listContacts(row).length > 0 && delegates.some(({ contacts }) => contacts.length > 0);
  if (bothHaveContacts) return true;
  const { person } = row;
  if (!person || delegates.length === 0) return false;
  const namesDelegate = delegates.some(({ name }) => name && plain(person).includes(plain(name)));
  return !namesDelegate;
}

/**
 * Whether the row is the member that has its number. A number alone renames nobody: it may be mistyped, or be from
 * another list that also counts from 1.
 */
export const fitsNumber = (row: Listed, numberHolder: KnownMember): boolean =>
  numberHolder.name === null || isAlike(numberHolder.name, row.name) || isConfirmed(row, numberHolder);
