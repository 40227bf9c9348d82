// Reads a list of members, as an association keeps it in a spreadsheet. A column's meaning says what it contains, such
// as `phone`. `throw line.skip(…)` leaves out a row that is no member, and `throw line.refuse(…)` marks a row as wrong.
// `line.doubt` adds a remark about a cell, and the row is still read.
import { join } from 'node:path';
import { uniq } from 'es-toolkit';
import { ifSet, orThrow } from '@jointly/kernel';
import { readPhoneNumbers, type CountryCode } from '@jointly/contacts';
import { memberNumberKey, withPlainDigits, type ListKind, type ListLine } from '@jointly/tables';
import { decideMemberColumns, emailRegex, meanings, type Meaning } from './member-columns';
import { ownNumberChecker } from './own-numbers';
import { isPlaceholder } from './placeholders';
import { sexReader, type Sex } from './sex-in-list';

/** One member as the list describes it. A field is absent if the list does not contain it. */
export interface ListedMember {
  readonly name: string;
  readonly registrationNumber?: string;
  readonly memberNumber?: string;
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

/** Tells the general reader of lists how to read a list of members. */
export const members: ListKind<Meaning, ListedMember, Country> = {
  name: 'members',
  // Lists are read in a worker, which loads this file by its built name.
  file: join(__dirname, 'member-list.js'),
  meanings,
  // A list can have several columns of phone numbers.
  several: ['phone'],
  // A column is taken even if its heading only hints at the meaning, because `decideMemberColumns` checks its cells.
  takesProposed: meanings,
  // The list needs at least one column with names.
  needs: [nameMeanings],
  // In these columns, a cell that is merged over several rows counts only for one of them.
  countsOnce: ['enterprise', 'name', 'givenName', 'registrationNumber', 'memberNumber'],
  decide: decideMemberColumns,
  rowReader(table, country) {
    const readSex = sexReader(table.cells('sex').map(String));
    const isOwnNumber = ownNumberChecker(table);
    return (line) => readMember(line, country, { readSex, isOwnNumber });
  },
  // Skips the rows that repeat an earlier one.
  check(lines) {
    // A line's `place` is its row number in the spreadsheet.
    const linesByNumber = new Map<string, (typeof lines)[number]>();
    const placesByKey = new Map<string, string>();
    for (const line of lines) {
      const { name, registrationNumber, memberNumber = '', village, phones, yearOfBirth, sex } = line.value;
      const numberKey = memberNumber && `#${memberNumberKey(memberNumber)}`;
      const holder = linesByNumber.get(numberKey);
      if (holder && normalize(holder.value.name) !== normalize(name)) {
        line.refuse('NUMBER_TAKEN_ABOVE', 'memberNumber', { other: holder.place });
        continue;
      }
      // Two members can have the same name. Without numbers, their details have to tell them apart.
      const details = [name, village, phones[0], yearOfBirth, sex];
      const detailsKey = details.map(normalize).join();
      const key = normalize(registrationNumber) || numberKey || detailsKey;
      const earlierPlace = placesByKey.get(key);
      if (earlierPlace) {
        const reason = registrationNumber || memberNumber ? 'SAME_NUMBER' : 'SAME_MEMBER';
        line.skip(reason, registrationNumber ? 'registrationNumber' : 'memberNumber', { other: earlierPlace });
        continue;
      }
      if (numberKey) linesByNumber.set(numberKey, line);
      placesByKey.set(key, line.place);
      // A later row with this name and no number may be about the same firm.
      if (!placesByKey.has(detailsKey)) placesByKey.set(detailsKey, line.place);
    }
  },
};

interface Readers {
  readonly readSex: (text: string) => Sex | undefined;
  readonly isOwnNumber: (line: Line) => boolean;
}

function readMember(line: Line, country: Country, { readSex, isOwnNumber }: Readers): ListedMember {
  const phones = readPhones(line, country);
  // A row with a telephone number is no total, even if its name begins like one.
  if (line.isTotal && phones.length === 0) throw line.skip('TOTAL');
  const details = {
    email: readOrDoubt(line, 'email', (text) => (emailRegex.test(text) ? text : undefined)),
    sex: readOrDoubt(line, 'sex', readSex),
    yearOfBirth: readOrDoubt(line, 'yearOfBirth', findYear),
    village: readShortText(line, 'village') || undefined,
  };
  const member = { ...readNames(line), ...readNumbers(line, isOwnNumber), phones, ...ifSet(details) };
  // Sex and year of birth belong to a person, and a person is entered only with a name or a contact.
  const hasPerson = Boolean(member.person ?? member.email ?? phones[0]);
  const hasPersonalDetails = Boolean(member.sex ?? member.yearOfBirth);
  if (hasPersonalDetails && !hasPerson) line.doubt('NO_PERSON');
  return member;
}

/** Reads an optional cell, and adds a remark if it has a text that `read` does not understand. */
function readOrDoubt<Value>(line: Line, meaning: Meaning, read: (text: string) => Value | undefined) {
  const value = read(line.text(meaning));
  if (!value && hasLettersOrDigits(line.text(meaning))) line.doubt('NOT_UNDERSTOOD', meaning);
  return value;
}

/** Finds a year from 1900 to 2099 in a text. A spreadsheet may have written it with a separator, as in "1,985". */
function findYear(text: string): string | undefined {
  const withoutSeparator = withPlainDigits(text).replace(/^(\d)[\s.,]/, '$1');
  return /(?<!\d)(19|20)\d\d(?!\d)/.exec(withoutSeparator)?.[0];
}

/** Removes spaces and punctuation, and turns letters into capitals, so that numbers and names can be compared. */
const normalize = (text = ''): string =>
  text
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

const hasLettersOrDigits = (text: string): boolean => normalize(text) !== '';

/** Reads a cell, with "N/A" as empty. It refuses the row if the text is longer than the register allows. */
function readShortText(line: Line, meaning: Meaning, most = 200): string {
  if (line.text(meaning).length > most) throw line.refuse('TEXT_TOO_LONG', meaning, { most });
  return isPlaceholder(line.text(meaning)) ? '' : line.text(meaning);
}

/**
 * Reads the names of the enterprise and of its contact person. If the list has no column for enterprises, the person's
 * name is also the name of the enterprise, as is usual for artisans.
 */
function readNames(line: Line) {
  const { columns } = line.table;
  const firstNameMeaning = nameMeanings.find((meaning) => columns[meaning]);
  const nameColumn = orThrow(firstNameMeaning, 'the column of names');
  const wholeName = `${readShortText(line, 'givenName')} ${readShortText(line, 'surname')}`.trim();
  const person = readPersonName(line, wholeName);
  const hasEnterpriseColumn = Boolean(columns.enterprise ?? columns.name);
  const name = hasEnterpriseColumn ? readShortText(line, nameColumn) : wholeName || person;
  if (!hasLettersOrDigits(name)) throw line.skip('NO_NAME', nameColumn);
  const personHasLetters = /\p{L}/u.test(person);
  return { name, ...(personHasLetters && { person }) };
}

/** Returns the contact person's name, or an empty text. `wholeName` is the row's given name with its surname. */
function readPersonName(line: Line, wholeName: string): string {
  const person = readShortText(line, 'person');
  if (person) return person;
  if (wholeName) return wholeName;
  // Beside a column `enterprise`, the column `name` has the person's name.
  return line.table.columns.enterprise ? readShortText(line, 'name') : '';
}

function readNumber(line: Line, meaning: Meaning, most: number): string | undefined {
  const number = readShortText(line, meaning, most);
  if (lostDigits.test(number)) throw line.refuse('NUMBER_LOST_DIGITS', meaning);
  return hasLettersOrDigits(number) ? number : undefined;
}

function readNumbers(line: Line, isOwnNumber: Readers['isOwnNumber']) {
  const registrationNumber = readNumber(line, 'registrationNumber', 100);
  const memberNumber = isOwnNumber(line) ? readNumber(line, 'memberNumber', 40) : undefined;
  if (line.table.columns.registrationNumber && !registrationNumber && !memberNumber)
    line.doubt('NO_NUMBER', 'registrationNumber');
  return ifSet({ registrationNumber, memberNumber });
}

/** The register keeps this many numbers for a person. */
const maxPhones = 6;

function readPhones(line: Line, country: Country): string[] {
  const allPhones = (line.table.columns.phone ?? []).flatMap((column) => {
    // The cell is read with its line breaks, since one may separate two numbers.
    const { phones, fault } = readPhoneNumbers(String(line.cell(column)), country);
    if (fault) line.doubt(fault, column);
    return phones;
  });
  const distinctPhones = uniq(allPhones);
  if (distinctPhones.length > maxPhones) throw line.refuse('TOO_MANY_PHONES', 'phone');
  return distinctPhones;
}
