// Compares a row of an imported member list with the members in the register. Some functions look for signs that the
// row is a certain member, and others for signs that it is a different enterprise with a similar name.
import { uniq } from 'es-toolkit';
import { isAlike, plain, sameName } from '../../../core/lists/search';
import { findDifferences } from './differences';
import { listContacts, type Listed } from './listed-member';
import { hasSameParts } from './officers';
import type { KnownMember, Register } from './register';

/** The most members that are compared with a row for one name or one contact. */
const maxCandidates = 20;

/**
 * Finds the members that a row may describe: those with the same name, and those with a similar name and a shared
 * contact.
 * @param numberHolder the member that was once registered under the row's number or name. It is always included.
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

/** Whether the row shares more than a name with the member: a telephone number, an e-mail address, or a delegate. */
export function sharesContactOrDelegate(row: Listed, { delegates }: KnownMember): boolean {
  return delegates.some(({ name, contacts }) => {
    if (listContacts(row).some((contact) => contacts.includes(contact))) return true;
    // A person with the member's own name confirms nothing.
    if (!name || !row.person || sameName(row.person, row.name)) return false;
    return hasSameParts(name, row.person);
  });
}

/**
 * Whether the row's person has another year of birth or another sex than the member's delegate. This tells apart
 * relatives who share a name and a phone.
 */
export function isAnotherPerson(row: Listed, member: KnownMember): boolean {
  const { delegate, person: changedDetails } = findDifferences(row, member);
  const replacesKnownValue = (detail: 'yearOfBirth' | 'sex') => Boolean(delegate?.[detail] && changedDetails[detail]);
  return replacesKnownValue('yearOfBirth') || replacesKnownValue('sex');
}

/**
 * Whether the row has another village, other contacts or another person than the register. Call it only for a member
 * that `sharesContactOrDelegate` rejects, since it assumes that none of the contacts are the same.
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
 * Whether the row describes the member that holds the row's number. The number alone is not enough: it may be mistyped,
 * or come from another list that also counts from 1. An erased member has no name to compare, and always fits.
 */
export const fitsNumber = (row: Listed, numberHolder: KnownMember): boolean =>
  numberHolder.name === null || isAlike(numberHolder.name, row.name) || sharesContactOrDelegate(row, numberHolder);
