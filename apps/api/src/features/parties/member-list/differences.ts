// Finds where a row of an imported member list differs from the register. A row describes an enterprise and,
// optionally, the person who acts for it as its delegate. A cell that the row leaves empty changes nothing.
import { ifSet } from '@jointly/kernel';
import { memberNumberKey } from '@jointly/tables';
import { isAlike, sameName } from '../../../core/lists/search';
import { listContacts, type Listed } from './listed-member';
import { findOfficer, hasExactName, hasSameParts, listSimilarOfficers, missingDetails } from './officers';
import type { KnownDelegate, KnownMember } from './register';

type Values = Readonly<Record<string, string>>;

export interface Differences {
  /** The new values of the enterprise. */
  readonly entry: Values;
  /**
   * The new values of `delegate`. If there is no `delegate`, these are the details of a person who is not entered yet.
   */
  readonly person: Values;
  /** The person in the register whom the row names, if there is one. */
  readonly delegate?: KnownDelegate | undefined;
  /** Set if `delegate` is an officer who does not act for the member yet. */
  readonly isAppointed?: true;
  /** The officers about whom the coordinator is asked whether one of them is the row's person. */
  readonly similarOfficers?: readonly KnownDelegate[];
}

/**
 * Reads the details of the row's person. They are empty if the row has neither a person nor a contact. If the row has a
 * contact and names no person, the enterprise's name is taken as the person's name.
 */
function readPersonDetails({ name, person, phones = [], email, sex, yearOfBirth }: Listed): Values {
  const [phone, ...furtherPhones] = phones;
  if (!person && !phone && !email) return {};
  const otherPhones = furtherPhones.length > 0 ? furtherPhones.join(' ') : undefined;
  return ifSet({ name: person ?? name, phone, otherPhones, email, sex, yearOfBirth });
}

const pickChangedValues = (known: object, listedValues: Values): Values =>
  Object.fromEntries(Object.entries(listedValues).filter(([field, value]) => (known as Values)[field] !== value));

/** Describes the row's person as a new delegate of the row's enterprise: either a known officer, or a new person. */
export function newDelegate(row: Listed, officers: readonly KnownDelegate[]): Omit<Differences, 'entry'> {
  const person = readPersonDetails(row);
  const hasPerson = 'name' in person || row.officerId !== undefined;
  if (!hasPerson) return { person };
  const officer = findOfficer(row, officers);
  const similarOfficers = listSimilarOfficers(row, officers);
  if (!officer) return { person, similarOfficers };
  return { delegate: officer, person: missingDetails(officer, row), isAppointed: true, similarOfficers };
}

/** Compares a row with a known member. The row's person may be one of its delegates, an officer, or somebody new. */
export function findDifferences(row: Listed, known: KnownMember, officers: readonly KnownDelegate[] = []): Differences {
  const isSameNumber = memberNumberKey(row.memberNumber ?? '') === memberNumberKey(known.memberNumber ?? '');
  const memberNumber = isSameNumber ? undefined : row.memberNumber;
  const entry = pickChangedValues(known, ifSet({ name: row.name, village: row.village, memberNumber }));
  const withoutChangeToPeople = { entry, person: {} };
  if (namesSeveralDelegates(row, known)) return withoutChangeToPeople;

  const asNewDelegate = newDelegate(row, officers);
  const namedOfficer = asNewDelegate.delegate;
  const isOfficer = (person: KnownDelegate) => officers.some(({ id }) => id === person.id);
  const findAmong = (people: readonly KnownDelegate[]) => {
    const officer = people.find(({ id }) => id === namedOfficer?.id);
    if (officer || row.officerId) return officer;
    return findListedPerson(row, row.isNewPerson ? people.filter((person) => !isOfficer(person)) : people);
  };
  const delegate = findAmong(known.delegates) ?? (namedOfficer ? undefined : onlyDelegate(row, known));
  if (delegate && isOfficer(delegate)) return { entry, ...completeOfficer(delegate, row, namedOfficer) };
  if (delegate) return { entry, delegate, person: findChangedDetails(delegate, row) };
  // A list does not appoint a dismissed delegate again. A row with an `id` may do so, since an officer has then chosen
  // that member on purpose.
  const staysDismissed = !row.id && findAmong(known.dismissed) !== undefined;
  return staysDismissed ? withoutChangeToPeople : { entry, ...asNewDelegate };
}

/**
 * Fills the gaps in the details of an officer who acts for the member already. If the row does not identify that
 * officer, nothing changes until the coordinator has answered.
 */
function completeOfficer(delegate: KnownDelegate, row: Listed, namedOfficer: KnownDelegate | undefined) {
  const person = missingDetails(delegate, row);
  if (delegate.id === namedOfficer?.id || Object.keys(person).length === 0) return { delegate, person };
  return { delegate, person: {}, similarOfficers: [delegate] };
}

/** Returns the details of a delegate that the row changes. A contact that the delegate already has is no change. */
function findChangedDetails(delegate: KnownDelegate, row: Listed): Values {
  const { name: _, phone, otherPhones, email, ...details } = readPersonDetails(row);
  const isNew = (contact: string): boolean => !delegate.contacts.includes(contact);
  const listedValues = {
    ...(row.person !== delegate.confirmedName && { name: row.person }),
    ...(row.phones?.some(isNew) && { phone, otherPhones }),
    ...(email && isNew(email) && { email }),
  };
  return pickChangedValues(delegate, ifSet({ ...listedValues, ...details }));
}

/**
 * Finds the row's person among the people of one member. The name is enough for a row with new contacts only if one of
 * them has it, and the row is not sent to add a person. A similar name is enough only if the row has no contacts.
 */
function findListedPerson(row: Listed, people: readonly KnownDelegate[]): KnownDelegate | undefined {
  const listedName = row.person ?? row.name;
  const listedContacts = listContacts(row);
  const isListedName = (name: string | null) => name && hasSameParts(name, listedName);
  const namesakes = people.filter(({ name, confirmedName }) => isListedName(name) || isListedName(confirmedName));
  if (listedContacts.length === 0) return namesakes[0] ?? people.find(({ name }) => name && isAlike(name, listedName));

  const sharesContact = ({ contacts }: KnownDelegate) => listedContacts.some((contact) => contacts.includes(contact));
  const addsPerson = row.id !== undefined && row.isNewPerson;
  const onlyNamesake =
    namesakes.length === 1 && !addsPerson ? namesakes.find((person) => hasExactName(person, row)) : undefined;
  return namesakes.find(sharesContact) ?? onlyNamesake ?? people.find(sharesContact);
}

/**
 * Returns the member's only delegate if the row has neither a person nor an `id`. The row's contacts are then taken to
 * be that delegate's.
 */
function onlyDelegate({ person, id }: Listed, { delegates }: KnownMember): KnownDelegate | undefined {
  if (person || id) return undefined;
  return delegates.length === 1 ? delegates[0] : undefined;
}

/**
 * Whether the row's cell for the person names several of the member's delegates, as the downloaded list of members
 * does. Such a cell must not be entered as a new person.
 */
function namesSeveralDelegates(row: Listed, { delegates }: KnownMember): boolean {
  if (delegates.length <= 1 || !row.person?.includes(',')) return false;
  const names = delegates.map(({ confirmedName }) => confirmedName ?? '');
  const hasAllNamesInOrder = sameName(names.join(''), row.person);
  const listedNames = row.person.split(',').map((name) => name.trim());
  return hasAllNamesInOrder || listedNames.every((name) => names.includes(name));
}
