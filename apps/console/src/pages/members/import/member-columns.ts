// Finds out what each column of a list of members contains. Headings propose, and cells decide.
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
type Found = Partial<Record<Meaning, number[]>>;

export const emailRegex = new RegExp(emailPattern);

const isEmail = (text: string): boolean => emailRegex.test(text);
const isPhone = (text: string): boolean => /^[^@]*\p{Nd}(?:.?\p{Nd}){5}[^@]*$/u.test(text) && !writtenDay(text);
const isName = (text: string): boolean => /\p{L}{2}/u.test(text) && !/@|^www\.|:\/\//.test(text) && !isPhone(text);
const isNumber = (text: string): boolean => /\p{Nd}/u.test(text) && !writtenDay(text);

/** Whether most rows have another text, as members have and regions have not. */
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

const isSure = ({ proposed, chosen }: Table, column: number): boolean =>
  chosen.has(column) || !Object.values(proposed).some((columns) => columns?.includes(column));

export function decide(table: Table): Columns<Meaning> {
  const found: Found = {};
  for (const meaning of [...meanings, 'contact'] as const) {
    const fitting = table.columns[meaning]?.filter((one) => isSure(table, one) || fits(table, meaning, one)) ?? [];
    if (fitting.length > 0) found[meaning] = fitting;
  }
  return withoutUnread(table, withNames(table, withContacts(table, found)));
}

function withContacts(table: Table, { contact = [], person = [], phone = [], email = [], ...others }: Found): Found {
  const people = [...person, ...contact];
  const having = (test: typeof isPhone) => people.filter((column) => table.hasMostly(column, test));
  const emails = having(isEmail);
  const phones = having(isPhone);
  const named = difference(people, [...phones, ...emails]);
  const sure = named.filter((column) => isSure(table, column));
  return {
    ...others,
    ...(named.length > 0 && { person: sure.length > 0 ? sure : named }),
    phone: [...phone, ...phones],
    email: [...email, ...emails],
  };
}

/** Gives the columns called "name" their meaning. If no whole heading names the members, each column of names may. */
function withNames(table: Table, { name, ...others }: Found): Found {
  const { enterprise, givenName, surname, person } = others;
  const named = [...(enterprise ?? []), ...(name ?? [])];
  const isClear = (enterprise ?? name ?? []).every((column) => isSure(table, column));
  const candidates = uniq([...named, ...unknownNames(table)]);
  if (!isClear && candidates.length > 1) return { ...omit(others, ['enterprise']), enterprise: candidates };
  if (!name) return others;
  // Beside given names, a column "Name" has the family names. Beside family names, it has the given names.
  if (givenName && !surname && !enterprise) return { ...others, surname: name };
  if (surname && !givenName) return { ...others, givenName: name };
  if (!enterprise) return { ...others, name };
  // Beside the enterprise, it has the person. A heading such as "Zone name" does not say so.
  const people = name.filter((column) => isSure(table, column));
  return person && !table.chosen.has(person[0] ?? -1)
    ? { ...others, person: [...person, ...people] }
    : { ...others, name: people };
}

function unknownNames(table: Table): number[] {
  const known = [...Object.values(table.columns).flatMap((columns = []) => columns), ...table.chosen.keys()];
  return difference(range(Math.min(60, table.heading.cells.length)), known).filter((one) => fits(table, 'name', one));
}

/** Leaves out the columns from which nothing is stored, so that they are named. */
function withoutUnread(table: Table, found: Found): Found {
  const { enterprise, name, person, registrationNumber } = found;
  const hasAllPeople = person && table.lines.every((line) => line.isTotal || line.text(person[0]) !== '');
  return omit(found, [
    ...(registrationNumber ? (['memberNumber'] as const) : []),
    ...(hasAllPeople && (enterprise ?? name) ? (['givenName', 'surname'] as const) : []),
    ...(hasAllPeople && enterprise ? (['name'] as const) : []),
  ]);
}
