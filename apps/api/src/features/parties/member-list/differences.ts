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

/** If the list names no person, the member's name is that of a person. */
function listedPerson({ name, person, phones = [], email, sex, yearOfBirth }: Listed): Values {
  const [phone, ...others] = phones;
  if (!person && !phone && !email) return {};
  const otherPhones = others.length > 0 ? others.join(' ') : undefined;
  return ifSet({ name: person ?? name, phone, otherPhones, email, sex, yearOfBirth });
}

const changedValues = (known: object, listed: Values): Values =>
  Object.fromEntries(Object.entries(listed).filter(([field, value]) => (known as Values)[field] !== value));

/** The person of a row who does not act for its member yet: an officer, or else a new one. */
export function newDelegate(row: Listed, officers: readonly KnownDelegate[]): Omit<Differences, 'entry'> {
  const person = listedPerson(row);
  const officer = 'name' in person ? findOfficer(row, officers) : undefined;
  return officer ? { delegate: officer, person: missingDetails(officer, row), isAppointed: true } : { person };
}

export function findDifferences(row: Listed, known: KnownMember, officers: readonly KnownDelegate[] = []): Differences {
  const entry = changedValues(known, ifSet({ name: row.name, village: row.village }));
  const added = newDelegate(row, officers);
  const find = (people: readonly KnownDelegate[]) =>
    findListedPerson(row, people) ?? people.find(({ id }) => id === added.delegate?.id);
  const delegate = find(known.delegates) ?? (added.delegate ? undefined : onlyDelegate(row, known));
  // A row with an id is an officer's own decision, and may appoint somebody again.
  const isDismissed = !delegate && !row.id && find(known.dismissed) !== undefined;
  if (isDismissed || namesAllDelegates(row, known)) return { entry, person: {} };
  if (!delegate) return { entry, ...added };
  const isOfficer = officers.some(({ id }) => id === delegate.id);
  return { entry, delegate, person: isOfficer ? missingDetails(delegate, row) : changedDetails(delegate, row) };
}

function changedDetails(delegate: KnownDelegate, row: Listed): Values {
  const { name: _, phone, otherPhones, email, ...details } = listedPerson(row);
  const isNew = (contact: string): boolean => !delegate.contacts.includes(contact);
  const listed = {
    ...(row.person !== delegate.confirmedName && { name: row.person }),
    ...(row.phones?.some(isNew) && { phone, otherPhones }),
    ...(email && isNew(email) && { email }),
  };
  return changedValues(delegate, ifSet({ ...listed, ...details }));
}

/** The person whom the row means: by name, else by a contact, else by a similar name if the row has no contacts. */
function findListedPerson(row: Listed, people: readonly KnownDelegate[]): KnownDelegate | undefined {
  const listed = row.person ?? row.name;
  return (
    people.find(({ name, confirmedName }) => [name, confirmedName].some((one) => one && sameName(one, listed))) ??
    people.find(({ contacts }) => listContacts(row).some((contact) => contacts.includes(contact))) ??
    people.find(({ name }) => name && listContacts(row).length === 0 && isAlike(name, listed))
  );
}

/** A telephone number without a person's name is that of the only person who acts for the member. */
const onlyDelegate = ({ person, id }: Listed, { delegates }: KnownMember): KnownDelegate | undefined =>
  !person && !id && delegates.length === 1 ? delegates[0] : undefined;

/**
 * Whether the row names several delegates in one cell, as the downloaded list of members does. That is no new person.
 */
function namesAllDelegates(row: Listed, { delegates }: KnownMember): boolean {
  const names = delegates.map(({ confirmedName }) => confirmedName ?? '');
  const isListed = (text: string) =>
    sameName(names.join(''), text) || text.split(',').every((one) => names.includes(one.trim()));
  return delegates.length > 1 && row.person?.includes(',') === true && isListed(row.person);
}
