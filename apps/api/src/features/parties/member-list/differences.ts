// Finds where a row of a list differs from the register. What a row leaves empty stays as it is.
import { ifSet } from '@jointly/kernel';
import { isAlike, sameName } from '../../../core/lists/search';
import type { Listed } from './listed-member';
import { findOfficer, missingDetails } from './officers';
import type { KnownDelegate, KnownMember } from './register';

type Values = Readonly<Record<string, string>>;

export interface Differences {
  /** The new values of the enterprise. */
  readonly entry: Values;
  /** The new values of `delegate`. Without one, the details of a new person. */
  readonly person: Values;
  readonly delegate?: KnownDelegate | undefined;
  /** Set if `delegate` is an officer who does not act for the member yet. */
  readonly isAppointed?: true;
}

export const listContacts = ({ phones = [], email }: Listed): string[] => [...phones, ...(email ? [email] : [])];

/** The details of the row's person, if it has any. If the row names no person, the member's name is taken as theirs. */
function readPersonDetails({ name, person, phones = [], email, sex, yearOfBirth }: Listed): Values {
  const [phone, ...furtherPhones] = phones;
  if (!person && !phone && !email) return {};
  const otherPhones = furtherPhones.length > 0 ? furtherPhones.join(' ') : undefined;
  return ifSet({ name: person ?? name, phone, otherPhones, email, sex, yearOfBirth });
}

const pickChangedValues = (known: object, listed: Values): Values =>
  Object.fromEntries(Object.entries(listed).filter(([field, value]) => (known as Values)[field] !== value));

/** The person of a row who does not act for its member yet: an officer, or else a new one. */
export function newDelegate(row: Listed, officers: readonly KnownDelegate[]): Omit<Differences, 'entry'> {
  const person = readPersonDetails(row);
  const officer = 'name' in person ? findOfficer(row, officers) : undefined;
  return officer ? { delegate: officer, person: missingDetails(officer, row), isAppointed: true } : { person };
}

/** Compares a row with a known member. The row's person may be one of its delegates, an officer, or somebody new. */
export function findDifferences(row: Listed, known: KnownMember, officers: readonly KnownDelegate[] = []): Differences {
  const entry = pickChangedValues(known, ifSet({ name: row.name, village: row.village }));
  const newcomer = newDelegate(row, officers);
  const findAmong = (people: readonly KnownDelegate[]) =>
    findListedPerson(row, people) ?? people.find(({ id }) => id === newcomer.delegate?.id);
  const delegate = findAmong(known.delegates) ?? (newcomer.delegate ? undefined : onlyDelegate(row, known));
  // A list does not appoint a dismissed delegate again. A row with an id may, since it is an officer's own decision.
  const isDismissed = !delegate && !row.id && findAmong(known.dismissed) !== undefined;
  if (isDismissed || namesAllDelegates(row, known)) return { entry, person: {} };
  if (!delegate) return { entry, ...newcomer };
  const isOfficer = officers.some(({ id }) => id === delegate.id);
  return { entry, delegate, person: isOfficer ? missingDetails(delegate, row) : findChangedDetails(delegate, row) };
}

function findChangedDetails(delegate: KnownDelegate, row: Listed): Values {
  const { name: _, phone, otherPhones, email, ...details } = readPersonDetails(row);
  const isNew = (contact: string): boolean => !delegate.contacts.includes(contact);
  const listed = {
    ...(row.person !== delegate.confirmedName && { name: row.person }),
    ...(row.phones?.some(isNew) && { phone, otherPhones }),
    ...(email && isNew(email) && { email }),
  };
  return pickChangedValues(delegate, ifSet({ ...listed, ...details }));
}

/** The person whom the row means: by name, else by a contact, else by a similar name if the row has no contacts. */
function findListedPerson(row: Listed, people: readonly KnownDelegate[]): KnownDelegate | undefined {
  const listedName = row.person ?? row.name;
  const listedContacts = listContacts(row);
  const isListedName = (name: string | null) => name && sameName(name, listedName);
  return (
    people.find(({ name, confirmedName }) => isListedName(name) || isListedName(confirmedName)) ??
    people.find(({ contacts }) => listedContacts.some((contact) => contacts.includes(contact))) ??
    people.find(({ name }) => name && listedContacts.length === 0 && isAlike(name, listedName))
  );
}

/** A telephone number without a person's name is that of the only person who acts for the member. */
const onlyDelegate = ({ person, id }: Listed, { delegates }: KnownMember): KnownDelegate | undefined =>
  !person && !id && delegates.length === 1 ? delegates[0] : undefined;

/**
 * Whether the row names several delegates in one cell, as the downloaded list of members does. That is no new person.
 */
function namesAllDelegates(row: Listed, { delegates }: KnownMember): boolean {
  if (delegates.length <= 1 || !row.person?.includes(',')) return false;
  const names = delegates.map(({ confirmedName }) => confirmedName ?? '');
  return sameName(names.join(''), row.person) || row.person.split(',').every((name) => names.includes(name.trim()));
}
