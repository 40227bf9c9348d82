// Reads a list of members, as an association keeps it in a spreadsheet. A row can be skipped or refused, and
// `line.doubt` adds a remark about a cell without stopping the row.
import { join } from 'node:path';
import { uniq } from 'es-toolkit';
import { ifSet, orThrow } from '@jointly/kernel';
import { readPhoneNumbers, type CountryCode } from '@jointly/contacts';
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
    const readSex = sexReader(table.cells('sex').map(String));
    return (line) => readMember(line, country, readSex);
  },
  // Skips the rows that repeat an earlier one.
  check(lines) {
    const placesByKey = new Map<string, string>();
    for (const line of lines) {
      const { name, registrationNumber, village, phones, yearOfBirth, sex } = line.value;
      // Two members can have the same name. Without numbers, their details have to tell them apart.
      const detailsKey = [name, village, phones[0], yearOfBirth, sex].map(normalize).join();
      const key = normalize(registrationNumber) || detailsKey;
      const earlierPlace = placesByKey.get(key);
      if (earlierPlace) {
        line.skip(registrationNumber ? 'SAME_NUMBER' : 'SAME_MEMBER', chooseNumberColumn(line), {
          other: earlierPlace,
        });
        continue;
      }
      placesByKey.set(key, line.place);
      // A later row with this name and no number may be about the same firm.
      if (!placesByKey.has(detailsKey)) placesByKey.set(detailsKey, line.place);
    }
  },
};

function readMember(line: Line, country: Country, readSex: (text: string) => Sex | undefined): ListedMember {
  const phones = readPhones(line, country);
  // A row with a telephone number is no total, even if its name begins like one.
  if (line.isTotal && phones.length === 0) throw line.skip('TOTAL');
  const details = {
    email: readOrDoubt(line, 'email', (text) => (emailRegex.test(text) ? text : undefined)),
    sex: readOrDoubt(line, 'sex', readSex),
    yearOfBirth: readOrDoubt(line, 'yearOfBirth', findYear),
    village: readShortText(line, 'village') || undefined,
  };
  const member = { ...readNames(line), ...readNumber(line), phones, ...ifSet(details) };
  const hasPerson = member.person ?? member.email ?? phones[0];
  if (!hasPerson && (member.sex ?? member.yearOfBirth)) line.doubt('NO_PERSON');
  return member;
}

/** Reads an optional cell, and adds a remark if it has a text that `read` does not understand. */
function readOrDoubt<Value>(line: Line, meaning: Meaning, read: (text: string) => Value | undefined) {
  const value = read(line.text(meaning));
  if (!value && normalize(line.text(meaning))) line.doubt('NOT_UNDERSTOOD', meaning);
  return value;
}

/** Finds a year from 1900 to 2099 in a text. A spreadsheet may have written it with a separator, as in "1,985". */
function findYear(text: string): string | undefined {
  const withoutSeparator = withPlainDigits(text).replace(/^(\d)[\s.,]/, '$1');
  return /(?<!\d)(19|20)\d\d(?!\d)/.exec(withoutSeparator)?.[0];
}

/** Two numbers or names are the same if they differ only in spaces, punctuation or capitals. */
const normalize = (text = ''): string =>
  text
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

/** Reads a cell, and refuses the row if the text is longer than the register allows. */
function readShortText(line: Line, meaning: Meaning, most = 200): string {
  if (line.text(meaning).length > most) throw line.refuse('TEXT_TOO_LONG', meaning, { most });
  return line.text(meaning);
}

/** If the list has no column for enterprises, an artisan's own name is the name of the enterprise. */
function readNames(line: Line) {
  const { columns } = line.table;
  const nameColumn = orThrow(
    nameMeanings.find((nameMeaning) => columns[nameMeaning]),
    'the column of names',
  );
  const wholeName = `${readShortText(line, 'givenName')} ${readShortText(line, 'surname')}`.trim();
  const person = readShortText(line, 'person') || wholeName || (columns.enterprise ? readShortText(line, 'name') : '');
  const name = (columns.enterprise ?? columns.name) ? readShortText(line, nameColumn) : wholeName || person;
  if (!normalize(name)) throw line.skip('NO_NAME', nameColumn);
  return { name, ...(/\p{L}/u.test(person) && { person }) };
}

/** In a list without registration numbers, the member numbers tell firms apart. */
const chooseNumberColumn = ({ table }: Line): Meaning =>
  table.columns.registrationNumber ? 'registrationNumber' : 'memberNumber';

function readNumber(line: Line) {
  const registrationNumber = readShortText(line, chooseNumberColumn(line), 100);
  if (lostDigits.test(registrationNumber)) throw line.refuse('NUMBER_LOST_DIGITS', chooseNumberColumn(line));
  if (normalize(registrationNumber)) return { registrationNumber };
  if (line.table.columns.registrationNumber) line.doubt('NO_NUMBER', 'registrationNumber');
  return {};
}

/** The register keeps this many numbers for a person. */
const mostPhones = 6;

function readPhones(line: Line, country: Country): string[] {
  const allPhones = (line.table.columns.phone ?? []).flatMap((column) => {
    // The cell is read with its line breaks, since one may separate two numbers.
    const { phones, fault } = readPhoneNumbers(String(line.cell(column)), country);
    if (fault) line.doubt(fault, column);
    return phones;
  });
  const distinctPhones = uniq(allPhones);
  if (distinctPhones.length > mostPhones) throw line.refuse('TOO_MANY_PHONES', 'phone');
  return distinctPhones;
}
