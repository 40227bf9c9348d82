// Finds out what each column of an imported list of members contains, which is called its meaning. Columns are given by
// their indexes. A heading that is known as a whole settles the meaning. A heading that only contains a known word
// merely proposes it (`table.proposed`), and the column's cells have to confirm it. The person who imports the list can
// also choose a meaning (`table.chosen`), and is asked if several columns remain for one meaning.
import { difference, omit, range, uniq } from 'es-toolkit';
import { emailPattern } from '@jointly/kernel';
import { writtenDay, type Columns, type ListTable } from '@jointly/tables';

/**
 * The meanings that a column can have. `name` is the enterprise's name, unless the list also has a column `enterprise`.
 * In that case, `name` is the person's name.
 */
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

/**
 * Whether a column's cells confirm the meaning that its heading proposes. For example, "Registration date" proposes
 * `registrationNumber`, but its cells are dates.
 */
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

/** Whether the column's meaning needs no check, because the person chose it or the whole heading is known. */
const isCertain = ({ proposed, chosen }: Table, column: number): boolean =>
  chosen.has(column) || !Object.values(proposed).some((columns) => columns?.includes(column));

/** Returns the columns of each meaning. It first drops the proposed columns whose cells don't fit. */
export function decide(table: Table): Columns<Meaning> {
  const columnsByMeaning: ColumnsByMeaning = {};
  for (const meaning of [...meanings, 'contact'] as const) {
    const fittingColumns =
      table.columns[meaning]?.filter((column) => isCertain(table, column) || fits(table, meaning, column)) ?? [];
    if (fittingColumns.length > 0) columnsByMeaning[meaning] = fittingColumns;
  }
  const withSortedContacts = withContacts(table, columnsByMeaning);
  const withSortedNames = withNames(table, withSortedContacts);
  return withoutUnread(table, withSortedNames);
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
 * Decides what the columns headed "name" contain: the enterprise, the person, or a part of the person's name. If it is
 * not certain which column names the enterprises, all columns with names are returned under `enterprise`, so that the
 * person is asked to choose.
 */
function withNames(table: Table, { name, ...others }: ColumnsByMeaning): ColumnsByMeaning {
  const { enterprise, givenName, surname, person } = others;
  const headedNameColumns = [...(enterprise ?? []), ...(name ?? [])];
  const isEnterpriseColumnCertain = (enterprise ?? name ?? []).every((column) => isCertain(table, column));
  const candidates = uniq([...headedNameColumns, ...findUnassignedNameColumns(table)]);
  if (!isEnterpriseColumnCertain && candidates.length > 1)
    return { ...omit(others, ['enterprise']), enterprise: candidates };
  if (!name) return others;
  // Beside given names, a column "Name" has the family names. Beside family names, it has the given names.
  if (givenName && !surname && !enterprise) return { ...others, surname: name };
  if (surname && !givenName) return { ...others, givenName: name };
  if (!enterprise) return { ...others, name };
  // Beside a column for the enterprise, a column "Name" has the person's name. A column that is only proposed, such as
  // "Zone name", is left out.
  const people = name.filter((column) => isCertain(table, column));
  const hasPersonByHeading = person && !table.chosen.has(person[0] ?? -1);
  if (hasPersonByHeading) return { ...others, person: [...person, ...people] };
  return { ...others, name: people };
}

const maxSearchedColumns = 60;

/** Finds the columns that have no meaning yet and whose cells look like names. */
function findUnassignedNameColumns(table: Table): number[] {
  const assignedColumns = [...Object.values(table.columns).flatMap((columns = []) => columns), ...table.chosen.keys()];
  const searchedColumns = range(Math.min(maxSearchedColumns, table.heading.cells.length));
  return difference(searchedColumns, assignedColumns).filter((column) => fits(table, 'name', column));
}

/**
 * Leaves out the columns from which nothing is stored, so that the preview lists them as unread. Member numbers are not
 * needed beside registration numbers. If every row has a `person`, other columns with people's names are not needed.
 */
function withoutUnread(table: Table, columnsByMeaning: ColumnsByMeaning): ColumnsByMeaning {
  const { enterprise, name, person, registrationNumber } = columnsByMeaning;
  const hasPersonInEveryRow = person && table.lines.every((line) => line.isTotal || line.text(person[0]) !== '');
  const unreadMeanings: Meaning[] = [];
  if (registrationNumber) unreadMeanings.push('memberNumber');
  if (hasPersonInEveryRow && (enterprise ?? name)) unreadMeanings.push('givenName', 'surname');
  if (hasPersonInEveryRow && enterprise) unreadMeanings.push('name');
  return omit(columnsByMeaning, unreadMeanings);
}
