// Finds where a row of an imported member list differs from the register. A row describes an enterprise and,
// optionally, the person who acts for it as its delegate. A cell that the row leaves empty changes nothing.
import { ifSet } from '@jointly/kernel';
import { isAlike, sameName } from '../../../core/lists/search';
import type { Listed } from './listed-member';
import { findOfficer, missingDetails } from './officers';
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
}

export const listContacts = ({ phones = [], email }: Listed): string[] => [...phones, ...(email ? [email] : [])];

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
  const hasPerson = 'name' in person;
  const officer = hasPerson ? findOfficer(row, officers) : undefined;
  if (!officer) return { person };
  return { delegate: officer, person: missingDetails(officer, row), isAppointed: true };
}

/** Compares a row with a known member. The row's person may be one of its delegates, an officer, or somebody new. */
export function findDifferences(row: Listed, known: KnownMember, officers: readonly KnownDelegate[] = []): Differences {
  const entry = pickChangedValues(known, ifSet({ name: row.name, village: row.village }));
  const asNewDelegate = newDelegate(row, officers);
  const namedOfficer = asNewDelegate.delegate;
  const findAmong = (people: readonly KnownDelegate[]) =>
    findListedPerson(row, people) ?? people.find(({ id }) => id === namedOfficer?.id);
  const assumedDelegate = namedOfficer ? undefined : onlyDelegate(row, known);
  const delegate = findAmong(known.delegates) ?? assumedDelegate;

  const withoutChangeToPeople = { entry, person: {} };
  if (namesSeveralDelegates(row, known)) return withoutChangeToPeople;
  if (delegate) {
    // A list only fills the gaps in an officer's details, while it may replace those of other delegates.
    const isOfficer = officers.some(({ id }) => id === delegate.id);
    const person = isOfficer ? missingDetails(delegate, row) : findChangedDetails(delegate, row);
    return { entry, delegate, person };
  }
  // A list does not appoint a dismissed delegate again. A row with an `id` may do so, since an officer has then chosen
  // that member on purpose.
  const staysDismissed = !row.id && findAmong(known.dismissed) !== undefined;
  return staysDismissed ? withoutChangeToPeople : { entry, ...asNewDelegate };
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
 * Finds the row's person among these people. It first looks for the same name, and then for a shared contact. A similar
 * name is enough only if the row has no contacts.
 */
function findListedPerson(row: Listed, people: readonly KnownDelegate[]): KnownDelegate | undefined {
  const listedName = row.person ?? row.name;
  const listedContacts = listContacts(row);
  const isListedName = (name: string | null) => name && sameName(name, listedName);
  const withSameName = people.find(({ name, confirmedName }) => isListedName(name) || isListedName(confirmedName));
  if (withSameName) return withSameName;
  if (listedContacts.length > 0)
    return people.find(({ contacts }) => listedContacts.some((contact) => contacts.includes(contact)));
  return people.find(({ name }) => name && isAlike(name, listedName));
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
