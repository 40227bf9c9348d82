// A list of members, as an association keeps it in a spreadsheet.
import { join } from 'node:path';
import { uniq } from 'es-toolkit';
import { ifSet } from '@jointly/kernel';
import { phonesIn, type CountryCode } from '@jointly/contacts';
import { withPlainDigits, type ListKind, type ListLine } from '@jointly/tables';
import { decide, emailRegex, meanings, type Meaning } from './member-columns';
import { sexReader, type Sex } from './sex-in-list';

/** What the list does not contain is absent. */
export interface ListedMember {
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

type Line = ListLine<Meaning>;
type Country = CountryCode | undefined;

const nameMeanings = ['enterprise', 'name', 'surname', 'givenName', 'person'] as const;
/** A long number that a spreadsheet shortened, such as 2.51911E+11. */
const lostDigits = /^\d[.,]\d+E\+\d+$/i;

export const members: ListKind<Meaning, ListedMember, Country> = {
  name: 'members',
  file: join(__dirname, 'member-list.js'),
  meanings,
  several: ['phone'],
  // `decide` checks their cells.
  takesProposed: meanings,
  needs: [nameMeanings],
  countsOnce: ['enterprise', 'name', 'givenName', 'registrationNumber', 'memberNumber'],
  decide,
  rowReader(table, country) {
    const sexIn = sexReader(table.cells('sex').map(String));
    return (line) => {
      const phones = readPhones(line, country);
      // A row with a telephone number is no total, even if its name begins like one.
      if (line.isTotal && phones.length === 0) throw line.skip('TOTAL');
      const orDoubt = <Value>(meaning: Meaning, read: (text: string) => Value | undefined) => {
        const value = read(line.text(meaning));
        if (!value && comparable(line.text(meaning))) line.doubt('NOT_UNDERSTOOD', meaning);
        return value;
      };
      const details = {
        email: orDoubt('email', (text) => (emailRegex.test(text) ? text : undefined)),
        sex: orDoubt('sex', sexIn),
        yearOfBirth: orDoubt(
          'yearOfBirth',
          (text) => /(?<!\d)(19|20)\d\d(?!\d)/.exec(withPlainDigits(text).replace(/^(\d)[\s.,]/, '$1'))?.[0],
        ),
        village: shortText(line, 'village') || undefined,
      };
      const member = { ...readNames(line), ...readNumber(line), phones, ...ifSet(details) };
      const hasPerson = member.person ?? member.email ?? phones[0];
      if (!hasPerson && (member.sex ?? member.yearOfBirth)) line.doubt('NO_PERSON');
      return member;
    };
  },
  check(lines) {
    const seen = new Map<string, string>();
    for (const line of lines) {
      const { name, registrationNumber, village, phones, yearOfBirth, sex } = line.value;
      // Two members can have the same name. Without numbers, their details have to tell them apart.
      const byName = [name, village, phones[0], yearOfBirth, sex].map(comparable).join();
      const key = comparable(registrationNumber) || byName;
      const other = seen.get(key);
      if (other) line.skip(registrationNumber ? 'SAME_NUMBER' : 'SAME_MEMBER', numberOf(line), { other });
      // A later row with this name and no number may be about the same firm.
      else seen.set(key, line.place).set(byName, seen.get(byName) ?? line.place);
    }
  },
};

/** Two numbers or names are the same if they differ only in spaces, punctuation or capitals. */
const comparable = (text = ''): string =>
  text
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

/** The register takes no longer texts. */
function shortText(line: Line, meaning: Meaning, most = 200): string {
  if (line.text(meaning).length > most) throw line.refuse('TEXT_TOO_LONG', meaning, { most });
  return line.text(meaning);
}

/** If the list has no column for enterprises, an artisan's own name is the name of the enterprise. */
function readNames(line: Line) {
  const { columns } = line.table;
  const nameColumn = nameMeanings.find((nameMeaning) => columns[nameMeaning])!;
  const wholeName = `${shortText(line, 'givenName')} ${shortText(line, 'surname')}`.trim();
  const person = shortText(line, 'person') || wholeName || (columns.enterprise ? shortText(line, 'name') : '');
  const name = (columns.enterprise ?? columns.name) ? shortText(line, nameColumn) : wholeName || person;
  if (!comparable(name)) throw line.skip('NO_NAME', nameColumn);
  return { name, ...(/\p{L}/u.test(person) && { person }) };
}

/** In a list without registration numbers, the member numbers tell firms apart. */
const numberOf = ({ table }: Line): Meaning =>
  table.columns.registrationNumber ? 'registrationNumber' : 'memberNumber';

function readNumber(line: Line) {
  const registrationNumber = shortText(line, numberOf(line), 100);
  if (lostDigits.test(registrationNumber)) throw line.refuse('NUMBER_LOST_DIGITS', numberOf(line));
  if (comparable(registrationNumber)) return { registrationNumber };
  if (line.table.columns.registrationNumber) line.doubt('NO_NUMBER', 'registrationNumber');
  return {};
}

function readPhones(line: Line, country: Country): string[] {
  const found = (line.table.columns.phone ?? []).flatMap((column) => {
    // The cell is read with its line breaks, since one may separate two numbers.
    const { phones, fault } = phonesIn(String(line.cell(column)), country);
    if (fault) line.doubt(fault, column);
    return phones;
  });
  // The register keeps six numbers for a person.
  if (uniq(found).length > 6) throw line.refuse('TOO_MANY_PHONES', 'phone');
  return uniq(found);
}
