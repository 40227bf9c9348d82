// Reads members from the rows of a spreadsheet.
import { sortBy, uniq } from 'es-toolkit';
import { emailPattern, ifSet } from '@jointly/kernel';
import { phonesIn, type CountryCode, type PhoneFault } from '@jointly/contacts';
import {
  chosenTable,
  columnName,
  corrected,
  describeColumns,
  sectionsOf,
  type Cell,
  type Line,
  type ListChoices,
  type ListColumn,
  type Table,
} from '@jointly/tables';
import { headings, type Column } from './headings';
import { sexReader, type Sex } from './sex-in-list';

/** A member in a list. What the list does not contain is absent. */
export interface ListedMember {
  /** Its number in the spreadsheet. The first row is 1. */
  readonly row: number;
  readonly name: string;
  readonly registrationNumber?: string;
  readonly person?: string;
  /** In international format. */
  readonly phones: readonly string[];
  readonly email?: string;
  readonly sex?: Sex;
  readonly yearOfBirth?: string;
  readonly village?: string;
}

/** A cell whose content can't be used. */
interface WrongCell {
  /** Its name in the spreadsheet, such as "C6". */
  readonly cell: string;
  readonly holds: string;
  readonly why: PhoneFault | 'NO_NAME' | 'NO_NUMBER' | 'NUMBER_LOST_DIGITS' | 'SAME_NUMBER' | 'SAME_NAME' | 'NO_EMAIL';
  /** The earlier row that has the same number or name. */
  readonly sameAs?: number;
}

export interface MemberList {
  readonly members: readonly ListedMember[];
  readonly wrong: readonly WrongCell[];
  /** The columns of its first table, with what each was taken for. */
  readonly columns: readonly ListColumn[];
}

/** What a person can say that a column contains. */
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

/** The members in the tables of a list. There are none if no column is known to contain names. */
export function readMembers(
  rows: readonly (readonly Cell[])[],
  country: CountryCode | undefined,
  choices: ListChoices = {},
): MemberList {
  const seen = new Map<string, number>();
  const lists = sectionsOf(corrected(rows, choices), headings).map(({ rows: sectionRows, start }, index) => {
    const table = chosenTable(sectionRows, headings, index === 0 ? choices.columns : []);
    const reader = new Reader(table, country, { seen, start });
    // A row with a telephone number is no total, even if its name begins like one.
    const withPhones = table.totals.filter(({ cells }) =>
      cells.some((cell) => phonesIn(String(cell), country).phones.length > 0),
    );
    const lines = sortBy([...table.lines, ...withPhones], ['row']);
    const members = reader.hasNames ? lines.flatMap((line) => reader.read(line) ?? []) : [];
    return { members, wrong: reader.wrong, columns: describeColumns(table, (column) => reader.meaningOf(column)) };
  });
  return {
    members: lists.flatMap(({ members }) => members),
    wrong: lists.flatMap(({ wrong }) => wrong),
    columns: lists[0]!.columns,
  };
}

interface Place {
  /** For each number and name so far, the row that had it first. */
  readonly seen: Map<string, number>;
  /** The number of rows above the table. */
  readonly start: number;
}

/** A long number that a spreadsheet shortened, such as 2.51911E+11. */
const lostDigits = /^\d[.,]\d+E\+\d+$/i;
const emailRegex = new RegExp(emailPattern);
const phonePattern = /\p{Nd}(?:.?\p{Nd}){5}/u;

/** Two numbers or names are the same if they differ only in spaces, punctuation or capitals. */
const comparable = (text: string): string =>
  text
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

/** Reads the lines one after the other, and finds members that are listed twice. */
class Reader {
  readonly wrong: WrongCell[] = [];
  private readonly sexIn: (text: string) => Sex | undefined;
  private readonly columns: Partial<Record<Column, readonly number[]>>;

  constructor(
    { columns, lines }: Table<Column>,
    private readonly country: CountryCode | undefined,
    private readonly place: Place,
  ) {
    const { contact = [], person = [], phone = [], email = [], name, surname, ...others } = columns;
    // A column has phone numbers or e-mail addresses if more than half of its filled cells have one.
    const hasMostly = (pattern: RegExp) => (column: number) => {
      const filledCells = lines.map(({ cells }) => String(cells[column] ?? '').trim()).filter(Boolean);
      return filledCells.filter((text) => pattern.test(text)).length * 2 > filledCells.length;
    };
    const [isPhone, hasEmails] = [hasMostly(phonePattern), hasMostly(emailRegex)];
    const people = [...person, ...contact];
    // Beside given names, a column called only "Name" has the family names.
    const isSurname = !columns.enterprise && !surname && columns.givenName !== undefined;
    this.columns = withoutEmpty({
      ...others,
      ...(isSurname ? { surname: name } : { name, surname }),
      person: people.filter((column) => !isPhone(column) && !hasEmails(column)),
      phone: [...phone, ...people.filter((column) => isPhone(column) && !hasEmails(column))],
      email: [...email, ...people.filter(hasEmails)],
    });
    this.sexIn = sexReader(lines.map((line) => this.text(line, columns.sex)));
  }

  get hasNames(): boolean {
    return this.nameColumn !== undefined;
  }

  meaningOf(column: number): string | undefined {
    return meanings.find((meaning) => this.columns[meaning]?.includes(column));
  }

  read(line: Line): ListedMember | undefined {
    const { seen, start } = this.place;
    const row = line.row + start;
    const name = this.nameIn(line);
    if (!comparable(name)) return this.report(line, this.nameColumn!, 'NO_NAME');
    // In a list without registration numbers, the member numbers tell firms apart.
    const numbers = this.columns.registrationNumber ?? this.columns.memberNumber;
    const registrationNumber = this.text(line, numbers);
    if (lostDigits.test(registrationNumber)) return this.report(line, numbers![0]!, 'NUMBER_LOST_DIGITS');
    const hasNumber = comparable(registrationNumber) !== '';
    // Two firms can have the same name. Without numbers, a village or a telephone number has to tell them apart.
    const [phone] = phonesIn(this.text(line, this.columns.phone), this.country).phones;
    const nameKey = `name ${comparable(name)} ${comparable(this.text(line, this.columns.village))} ${phone}`;
    const key = hasNumber ? `number ${comparable(registrationNumber)}` : nameKey;
    const sameAs = seen.get(key);
    const keyColumn = hasNumber ? numbers![0]! : this.nameColumn!;
    if (sameAs !== undefined) return this.report(line, keyColumn, hasNumber ? 'SAME_NUMBER' : 'SAME_NAME', sameAs);
    seen.set(key, row);
    // The name is kept beside the number, since a later row with this name and no number may be about the same firm.
    seen.set(nameKey, seen.get(nameKey) ?? row);
    if (!hasNumber && numbers) this.report(line, numbers[0]!, 'NO_NUMBER');
    return { row, name, ...(hasNumber && { registrationNumber }), ...this.personIn(line), ...this.detailsIn(line) };
  }

  private get nameColumn(): number | undefined {
    const { enterprise, name, surname, givenName, person } = this.columns;
    return (enterprise ?? name ?? surname ?? givenName ?? person)?.[0];
  }

  /** If the list has no column for enterprises, an artisan's own name is the name of the enterprise. */
  private nameIn(line: Line): string {
    const { enterprise, name, person } = this.columns;
    return (
      this.text(line, enterprise ?? name) || (enterprise || name ? '' : this.wholeName(line) || this.text(line, person))
    );
  }

  private wholeName(line: Line): string {
    return [this.columns.givenName, this.columns.surname]
      .map((column) => this.text(line, column))
      .filter(Boolean)
      .join(' ');
  }

  private personIn(line: Line) {
    const { enterprise, name, person: personColumns } = this.columns;
    const person = this.text(line, personColumns) || this.wholeName(line) || (enterprise ? this.text(line, name) : '');
    return person && /\p{L}/u.test(person) ? { person } : {};
  }

  private detailsIn(line: Line) {
    const email = this.text(line, this.columns.email);
    if (email && !emailRegex.test(email)) this.report(line, this.columns.email![0]!, 'NO_EMAIL');
    const sex = this.sexIn(this.text(line, this.columns.sex));
    const yearOfBirth = /(?<!\d)(19|20)\d\d(?!\d)/.exec(this.text(line, this.columns.yearOfBirth))?.[0];
    const village = this.text(line, this.columns.village);
    return {
      phones: this.phonesIn(line),
      ...(emailRegex.test(email) && { email }),
      ...ifSet({ sex }),
      ...(yearOfBirth && { yearOfBirth }),
      ...(village && { village }),
    };
  }

  private phonesIn(line: Line): string[] {
    const found = (this.columns.phone ?? []).flatMap((column) => {
      // The cell is read with its line breaks, since one may separate two numbers.
      const { phones, fault } = phonesIn(String(line.cells[column] ?? ''), this.country);
      if (fault) this.report(line, column, fault);
      return phones;
    });
    return uniq(found);
  }

  /** The text in the first of these columns that is not empty. */
  private text({ cells }: Line, columns: readonly number[] = []): string {
    for (const column of columns) {
      const text = String(cells[column] ?? '')
        .replace(/\s+/g, ' ')
        .trim();
      if (text) return text;
    }
    return '';
  }

  private report({ row, cells }: Line, column: number, why: WrongCell['why'], sameAs?: number): undefined {
    const cell = `${columnName(column)}${row + this.place.start}`;
    this.wrong.push({ cell, holds: String(cells[column] ?? ''), why, ...ifSet({ sameAs }) });
  }
}

/** Without columns that the list does not have. */
const withoutEmpty = (columns: Partial<Record<Column, readonly number[] | undefined>>) =>
  Object.fromEntries(Object.entries(columns).filter(([, places]) => places?.length)) as Partial<
    Record<Column, readonly number[]>
  >;
