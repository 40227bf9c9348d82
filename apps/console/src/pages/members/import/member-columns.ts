// Finds out what each column of a list of members contains. A word in a heading proposes a meaning, and the column's
// cells have to confirm it. If several columns remain for one meaning, the person who imports the list is asked.
import { difference, omit, range, uniq } from 'es-toolkit';
import { emailPattern } from '@jointly/kernel';
import { writtenDay, type Columns, type ListTable } from '@jointly/tables';

/** A column `name` has the enterprise's name, or the person's if another column has the enterprise's. */
export const meanings = [
  'enterprise',
  'name',
  'givenName',
  'surname',
  'person',
  'phone',
  'email',
  'village',
  'registrationNumber',
  'memberNumber',
  'sex',
  'yearOfBirth',
] as const;
/** A column `contact` has people, phone numbers or e-mail addresses. Its cells show which. */
export type Meaning = (typeof meanings)[number] | 'contact';
type Table = ListTable<Meaning>;
type ColumnsByMeaning = Partial<Record<Meaning, number[]>>;

export const emailRegex = new RegExp(emailPattern);

const isEmail = (text: string): boolean => emailRegex.test(text);
/** A phone number has at least six digits with at most one character between them. It has no "@", and is no date. */
const isPhone = (text: string): boolean => /^[^@]*\p{Nd}(?:.?\p{Nd}){5}[^@]*$/u.test(text) && !writtenDay(text);
/** A name has two letters in a row, and is no e-mail address, web address or phone number. */
const isName = (text: string): boolean => /\p{L}{2}/u.test(text) && !/@|^www\.|:\/\//.test(text) && !isPhone(text);
const isNumber = (text: string): boolean => /\p{Nd}/u.test(text) && !writtenDay(text);

/** Whether the column has more distinct texts than half its cells. Names of members vary, and regions repeat. */
function isVaried(table: Table, column: number): boolean {
  const cells = table.cells(column);
  return new Set(cells).size * 2 > cells.length;
}

/** Whether a column can have the meaning that a word in its heading proposes. "Registration date" has no numbers. */
function fits(table: Table, meaning: Meaning, column: number): boolean {
  const hasMostly = (test: (text: string) => boolean) => table.hasMostly(column, test);
  if (meaning === 'phone' || meaning === 'email') return hasMostly(meaning === 'phone' ? isPhone : isEmail);
  if (meaning === 'yearOfBirth') return hasMostly((text) => /(19|20)\d\d/.test(text));
  if (meaning === 'sex' || meaning === 'village') return hasMostly(isName);
  if (meaning === 'registrationNumber' || meaning === 'memberNumber')
    return hasMostly(isNumber) && isVaried(table, column);
  const isContact = (meaning === 'person' || meaning === 'contact') && (hasMostly(isPhone) || hasMostly(isEmail));
  return isContact || (hasMostly(isName) && isVaried(table, column));
}

/** Whether the column's meaning needs no check: a person chose it, or it was not merely proposed. */
const isCertain = ({ proposed, chosen }: Table, column: number): boolean =>
  chosen.has(column) || !Object.values(proposed).some((columns) => columns?.includes(column));

export function decide(table: Table): Columns<Meaning> {
  const columnsByMeaning: ColumnsByMeaning = {};
  for (const meaning of [...meanings, 'contact'] as const) {
    const fitting =
      table.columns[meaning]?.filter((column) => isCertain(table, column) || fits(table, meaning, column)) ?? [];
    if (fitting.length > 0) columnsByMeaning[meaning] = fitting;
  }
  return withoutUnread(table, withNames(table, withContacts(table, columnsByMeaning)));
}

/** Sorts the columns headed "person" or "contact" by their cells into people, phone numbers and e-mail addresses. */
function withContacts(
  table: Table,
  { contact = [], person = [], phone = [], email = [], ...others }: ColumnsByMeaning,
): ColumnsByMeaning {
  const candidates = [...person, ...contact];
  const emails = candidates.filter((column) => table.hasMostly(column, isEmail));
  const phones = candidates.filter((column) => table.hasMostly(column, isPhone));
  const people = difference(candidates, [...phones, ...emails]);
  const certainPeople = people.filter((column) => isCertain(table, column));
  return {
    ...others,
    ...(people.length > 0 && { person: certainPeople.length > 0 ? certainPeople : people }),
    phone: [...phone, ...phones],
    email: [...email, ...emails],
  };
}

/**
 * Gives the columns headed "name" their meaning. If it is not certain which column names the members, each column of
 * names becomes a candidate.
 */
function withNames(table: Table, { name, ...others }: ColumnsByMeaning): ColumnsByMeaning {
  const { enterprise, givenName, surname, person } = others;
  const named = [...(enterprise ?? []), ...(name ?? [])];
  const isClear = (enterprise ?? name ?? []).every((column) => isCertain(table, column));
  const candidates = uniq([...named, ...findUnassignedNameColumns(table)]);
  if (!isClear && candidates.length > 1) return { ...omit(others, ['enterprise']), enterprise: candidates };
  if (!name) return others;
  // Beside given names, a column "Name" has the family names. Beside family names, it has the given names.
  if (givenName && !surname && !enterprise) return { ...others, surname: name };
  if (surname && !givenName) return { ...others, givenName: name };
  if (!enterprise) return { ...others, name };
  // Beside the enterprise, it has the person. A heading such as "Zone name" does not say so.
  const people = name.filter((column) => isCertain(table, column));
  if (person && !table.chosen.has(person[0] ?? -1)) return { ...others, person: [...person, ...people] };
  return { ...others, name: people };
}

const mostSearchedColumns = 60;

/** Finds the columns that have no meaning yet and whose cells look like names. */
function findUnassignedNameColumns(table: Table): number[] {
  const assigned = [...Object.values(table.columns).flatMap((columns = []) => columns), ...table.chosen.keys()];
  const searched = range(Math.min(mostSearchedColumns, table.heading.cells.length));
  return difference(searched, assigned).filter((column) => fits(table, 'name', column));
}

/** Leaves out the columns from which nothing is stored, so that the preview lists them as unread. */
function withoutUnread(table: Table, columnsByMeaning: ColumnsByMeaning): ColumnsByMeaning {
  const { enterprise, name, person, registrationNumber } = columnsByMeaning;
  const hasAllPeople = person && table.lines.every((line) => line.isTotal || line.text(person[0]) !== '');
  const unread: Meaning[] = [];
  if (registrationNumber) unread.push('memberNumber');
  if (hasAllPeople && (enterprise ?? name)) unread.push('givenName', 'surname');
  if (hasAllPeople && enterprise) unread.push('name');
  return omit(columnsByMeaning, unread);
}
