// Finds out what each column of an imported list of members contains, so that any association's spreadsheet can be
// read. What a column contains, such as `phone`, is called its meaning. A column is given by its index.
//
// `table.columns` has the columns of each meaning so far. A column gets its meaning in one of three ways:
// - Its whole heading is known. The meaning is then certain.
// - The person who imports the list chose it (`table.chosen`). The meaning is then certain too.
// - Its heading only contains a known word (`table.proposed`). The column's cells then have to confirm the meaning.
// The person is asked to choose if several columns remain for one meaning.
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
const isDate = (text: string): boolean => Boolean(writtenDay(text));
const isNumber = (text: string): boolean => /\p{Nd}/u.test(text) && !isDate(text);
const containsYear = (text: string): boolean => /(19|20)\d\d/.test(text);

/** Matches a text without "@" that has six digits with at most one character between each two of them. */
const phoneRegex = /^[^@]*\p{Nd}(?:.?\p{Nd}){5}[^@]*$/u;
const isPhone = (text: string): boolean => phoneRegex.test(text) && !isDate(text);

function isName(text: string): boolean {
  const hasTwoLettersInARow = /\p{L}{2}/u.test(text);
  const isEmailOrWebAddress = /@|^www\.|:\/\//.test(text);
  return hasTwoLettersInARow && !isEmailOrWebAddress && !isPhone(text);
}

/** Whether the column has more distinct texts than half its cells. Names of members vary, and regions repeat. */
function isVaried(table: Table, column: number): boolean {
  const cells = table.cells(column);
  const distinctTexts = new Set(cells);
  return distinctTexts.size > cells.length / 2;
}

/**
 * Whether a column's cells confirm the meaning that its heading proposes. For example, "Registration date" proposes
 * `registrationNumber`, but its cells are dates.
 */
function cellsConfirm(table: Table, meaning: Meaning, column: number): boolean {
  const hasMostly = (test: (text: string) => boolean) => table.hasMostly(column, test);
  const hasVariedNames = () => hasMostly(isName) && isVaried(table, column);
  switch (meaning) {
    case 'phone':
      return hasMostly(isPhone);
    case 'email':
      return hasMostly(isEmail);
    case 'yearOfBirth':
      return hasMostly(containsYear);
    case 'sex':
    case 'village':
      return hasMostly(isName);
    case 'registrationNumber':
    case 'memberNumber':
      return hasMostly(isNumber) && isVaried(table, column);
    case 'person':
    case 'contact':
      return hasMostly(isPhone) || hasMostly(isEmail) || hasVariedNames();
    default:
      return hasVariedNames();
  }
}

/** Whether the column's meaning needs no check, because the person chose it or the whole heading is known. */
function isCertain({ proposed, chosen }: Table, column: number): boolean {
  if (chosen.has(column)) return true;
  const isOnlyProposed = Object.values(proposed).some((columns) => columns?.includes(column));
  return !isOnlyProposed;
}

/** Returns the columns from which each meaning is read. */
export function decideMemberColumns(table: Table): Columns<Meaning> {
  const confirmedColumns = listConfirmedColumns(table);
  const withResolvedContacts = resolveContactColumns(table, confirmedColumns);
  const withResolvedNames = resolveNameColumns(table, withResolvedContacts);
  return dropUnusedColumns(table, withResolvedNames);
}

/** Keeps the columns whose meaning is certain, and the proposed columns whose cells confirm their meaning. */
function listConfirmedColumns(table: Table): ColumnsByMeaning {
  const columnsByMeaning: ColumnsByMeaning = {};
  for (const meaning of [...meanings, 'contact'] as const) {
    const candidates = table.columns[meaning] ?? [];
    const confirmed = candidates.filter((column) => isCertain(table, column) || cellsConfirm(table, meaning, column));
    if (confirmed.length > 0) columnsByMeaning[meaning] = confirmed;
  }
  return columnsByMeaning;
}

/** Sorts the columns headed "person" or "contact" by their cells into people, phone numbers and e-mail addresses. */
function resolveContactColumns(
  table: Table,
  { contact = [], person = [], phone = [], email = [], ...others }: ColumnsByMeaning,
): ColumnsByMeaning {
  const candidates = [...person, ...contact];
  const emails = candidates.filter((column) => table.hasMostly(column, isEmail));
  const phones = candidates.filter((column) => table.hasMostly(column, isPhone));
  const people = difference(candidates, [...phones, ...emails]);
  const certainPeople = people.filter((column) => isCertain(table, column));
  const preferredPeople = certainPeople.length > 0 ? certainPeople : people;
  return {
    ...others,
    ...(preferredPeople.length > 0 && { person: preferredPeople }),
    phone: [...phone, ...phones],
    email: [...email, ...emails],
  };
}

/**
 * Decides what the columns headed "name" contain: the enterprise, the person, or a part of the person's name. If it is
 * not certain which column names the enterprises, all columns with names are returned under `enterprise`, so that the
 * person is asked to choose.
 */
function resolveNameColumns(table: Table, { name, ...others }: ColumnsByMeaning): ColumnsByMeaning {
  const { enterprise, givenName, surname, person } = others;
  const headedNameColumns = [...(enterprise ?? []), ...(name ?? [])];
  const likelyEnterpriseColumns = enterprise ?? name ?? [];
  const isEnterpriseColumnCertain = likelyEnterpriseColumns.every((column) => isCertain(table, column));
  const candidates = uniq([...headedNameColumns, ...findUnassignedNameColumns(table)]);
  const needsChoice = !isEnterpriseColumnCertain && candidates.length > 1;
  if (needsChoice) return { ...omit(others, ['enterprise']), enterprise: candidates };
  if (!name) return others;

  // Beside given names, a column "Name" has the family names. Beside family names, it has the given names.
  if (givenName && !surname && !enterprise) return { ...others, surname: name };
  if (surname && !givenName) return { ...others, givenName: name };
  if (!enterprise) return { ...others, name };
  // Beside a column for the enterprise, a column "Name" has the person's name. A column that is only proposed, such as
  // "Zone name", is left out.
  const certainNameColumns = name.filter((column) => isCertain(table, column));
  const firstPersonColumn = person?.[0];
  const isPersonColumnChosen = firstPersonColumn !== undefined && table.chosen.has(firstPersonColumn);
  // If headings point to several columns for the person, all of them are returned, so that one is chosen.
  if (person && !isPersonColumnChosen) return { ...others, person: [...person, ...certainNameColumns] };
  return { ...others, name: certainNameColumns };
}

const maxSearchedColumns = 60;

/** Finds the columns that have no meaning yet and whose cells look like names. */
function findUnassignedNameColumns(table: Table): number[] {
  const columnsWithMeaning = Object.values(table.columns).flatMap((columns) => columns ?? []);
  const assignedColumns = [...columnsWithMeaning, ...table.chosen.keys()];
  const searchedColumns = range(Math.min(maxSearchedColumns, table.heading.cells.length));
  return difference(searchedColumns, assignedColumns).filter((column) => cellsConfirm(table, 'name', column));
}

/**
 * Leaves out the columns from which nothing is stored, so that the preview lists them as unread. If every row has a
 * `person`, other columns with people's names are not needed.
 */
function dropUnusedColumns(table: Table, columnsByMeaning: ColumnsByMeaning): ColumnsByMeaning {
  const { enterprise, name, person } = columnsByMeaning;
  const hasPersonInEveryRow = person && table.lines.every((line) => line.isTotal || line.text(person[0]) !== '');
  const hasEnterpriseNames = Boolean(enterprise ?? name);
  const unreadMeanings: Meaning[] = [];
  if (hasPersonInEveryRow && hasEnterpriseNames) unreadMeanings.push('givenName', 'surname');
  if (hasPersonInEveryRow && enterprise) unreadMeanings.push('name');
  return omit(columnsByMeaning, unreadMeanings);
}
