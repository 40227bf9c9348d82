import {
  noBooking,
  pickClosingBalance,
  type BankRow,
  type ClosingBalance,
  type PlacedRow,
  type UncheckedList,
} from '../list';
import { readOtherReferences } from '../other-references';
import { findCurrency } from '../table/currency';

/**
 * Matches a booking: its value date, booking date, direction, amount, type, the customer's reference and the bank's
 * reference. The customer's reference may contain single slashes, and two slashes end it.
 */
const bookingPattern =
  /^(\d{2})(\d{2})\d{2}(\d{4})?(R?[CD])[A-Z]?(\d+)(?:,(\d*))?[A-Z][A-Z\d ]{3}((?:(?!\/\/).)*)(?:\/\/(.*))?/;

/** A field such as ":61:2701180118C250,00NTRF", with the number of the line in which it begins. */
interface Field {
  readonly tag: string;
  readonly value: string;
  readonly line: number;
}

/** A field ends at the next field, at the end of its message (`-}`), or at the end of the text. */
const fieldPattern = /^:(\d\d[A-Z]?):([^]*?)(?=\n(?::\d\d[A-Z]?:|-\})|$(?![^]))/gm;

/** Reads MT940 and MT942 of SWIFT. Field 61 is a booking, and the field 86 after it describes it. */
export function readMt940(text: string): UncheckedList {
  const fields = splitFields(text.replace(/\r\n?/g, '\n'));
  const currencies = new Map<string, string | undefined>();
  let account = '';
  const statements = splitStatements(fields).map((statement) => {
    // A further page of a statement may name neither its account nor its currency again.
    account = statement.find(({ tag }) => tag === '25')?.value.trim() ?? account;
    const currency = readCurrency(statement) ?? currencies.get(account) ?? findCurrency(account.slice(-3));
    currencies.set(account, currency);
    const rows = readRows(statement, currency).map((row) => ({ ...row, account }));
    return { rows, opening: readBalances(statement, '60')[0], closing: readBalances(statement, '62').at(-1) };
  });
  return {
    rows: statements.flatMap(({ rows }) => rows),
    statements,
    ...pickClosingBalance(readBalances(fields, '62F')),
  };
}

/** A statement begins with its account in field 25, or with a further opening balance in field 60. */
function splitStatements(fields: readonly Field[]): Field[][] {
  let statement: Field[] = [];
  const statements = [statement];
  for (const field of fields) {
    const opensAgain = field.tag.startsWith('60') && statement.some(({ tag }) => tag.startsWith('6'));
    if (field.tag === '25' || opensAgain) {
      statement = [];
      statements.push(statement);
    }
    statement.push(field);
  }
  return statements;
}

/** The balances (60, 62, 64) name the currency. An interim report has it in its limit (34) and its sums (90). */
const readCurrency = (statement: readonly Field[]): string | undefined =>
  statement
    .filter(({ tag }) => /^(6[024]|34|90)/.test(tag))
    .map(({ value }) => /^(?:[CD]?\d+)?([A-Z]{3})/.exec(value)?.[1])
    .find(Boolean);

function readRows(fields: readonly Field[], currency: string | undefined): PlacedRow[] {
  const rows: PlacedRow[] = [];
  for (const [index, { tag, value, line }] of fields.entries()) {
    if (tag !== '61') continue;
    const [next, afterNext] = fields.slice(index + 1, index + 3);
    const field86 = next?.tag === '86' ? withinMessage(next.value, afterNext?.tag) : '';
    const description = readDescription(field86);
    const row = readBooking(value, description || readFurtherLines(value), currency);
    if (row) rows.push({ ...row, ...readOtherReferences(listFurtherFields(value, field86)), row: line });
    else rows.push({ ...noBooking, text: `${value} ${description}`, row: line });
  }
  return rows;
}

/** Lists the customer's reference, the lines below the booking, and each numbered part of its description alone. */
function listFurtherFields(booking: string, field86: string): string[] {
  const customersReference = bookingPattern.exec(booking)?.[7] ?? '';
  return [customersReference, readFurtherLines(booking), ...field86.replace(/\n/g, '').split(/\?\d\d/)];
}

function splitFields(text: string): Field[] {
  const fields: Field[] = [];
  let line = 1;
  let previousStart = 0;
  for (const match of text.matchAll(fieldPattern)) {
    const [, tag = '', value = ''] = match;
    line += text.slice(previousStart, match.index).split('\n').length - 1;
    previousStart = match.index;
    fields.push({ tag, value, line });
  }
  return fields;
}

/**
 * Cuts a field off where its SWIFT message ends, which is at a hyphen on a line of its own. If a booking or a closing
 * balance follows the field, the message goes on, so such a hyphen is only a part of the text.
 */
function withinMessage(field: string, nextTag = ''): string {
  if (/^6[1-5]/.test(nextTag)) return field;
  const end = field.search(/\n-[ \t]*(?:\n|$)/);
  return end < 0 ? field : field.slice(0, end);
}

/** Reads the lines below a booking: its further details, and a bank's own field NS without its line numbers. */
function readFurtherLines(field: string): string {
  const belowFirstLine = withinMessage(field).replace(/.*/, '');
  const [details = '', ...numberedLines] = belowFirstLine.split('\n:NS:');
  const withoutLineNumbers = numberedLines.join('\n').replace(/^\d\d/gm, '');
  return `${details} ${withoutLineNumbers}`.replace(/\s+/g, ' ').trim();
}

/** Field 60 opens a page, 62 closes it, and 62F closes the last one. The field 25 before them names the account. */
function readBalances(fields: readonly Field[], tagStart: string): ClosingBalance[] {
  let account = '';
  return fields.flatMap(({ tag, value }) => {
    if (tag === '25') account = value.trim();
    const match = tag.startsWith(tagStart) && /^([CD])(\d\d)(\d\d)(\d\d)([A-Z]{3})(\d+)(?:,(\d*))?/.exec(value);
    if (!match) return [];
    const [, side, year, month, day, currency = '', whole, cents] = match;
    const amount = `${side === 'D' ? '-' : ''}${Number(whole)}.${cents || '0'}`;
    return { day: `20${year}-${month}-${day}`, amount, currency, account };
  });
}

function readBooking(field: string, text: string, currency: string | undefined): BankRow | undefined {
  const match = bookingPattern.exec(field);
  if (!match) return undefined;
  const [line, valueYear, valueMonth, bookingMonthAndDay, side, whole, cents, , bankReference] = match;
  const valueMonthAndDay = line.slice(2, 6);
  const monthAndDay = bookingMonthAndDay ?? valueMonthAndDay;
  const month = monthAndDay.slice(0, 2);
  const day = monthAndDay.slice(2);
  // The booking date has no year. Around New Year, its year can be one more or less than that of the value date.
  const yearDifference = Math.round((Number(valueMonth) - Number(month)) / 12);
  const year = 2000 + Number(valueYear) + yearDifference;
  return {
    day: `${year}-${month}-${day}`,
    amount: `${Number(whole)}${cents ? `.${cents}` : ''}`,
    ...(currency && { currency }),
    // RC takes back money that came in, and RD money that went out.
    direction: side === 'C' || side === 'RD' ? 'IN' : 'OUT',
    text,
    ...(bankReference && { reference: bankReference.trim() }),
  };
}

const fullPartLength = 27;

/** Matches the numbers of the parts that have the type, the purpose or the other party. */
const usefulPartNumber = /^(00|2\d|3[23]|6[0-3])$/;

/** Joins the parts of a description such as "?00Transfer?20Dues". Undefined if it has no such parts. */
function joinNumberedParts(description: string): string | undefined {
  const texts: string[] = [];
  for (const [, number = '', part = ''] of description.matchAll(/\?(\d\d)([^?]*)/g)) {
    if (!usefulPartNumber.test(number)) continue;
    const continuesInNextPart = part.length === fullPartLength;
    texts.push(continuesInNextPart ? part : `${part} `);
  }
  return texts.length > 0 ? texts.join('') : undefined;
}

/**
 * Reads field 86 as plain text.
 *
 * German banks number the parts of the description: 00 is the type, 20 to 29 and 60 to 63 the purpose, 32 and 33 the
 * other party. A part with the full length of 27 characters continues in the next one. Labels within the text, such as
 * EREF+ before a reference and SVWZ+ before the purpose, are left out.
 */
function readDescription(field: string): string {
  const oneLine = field.replace(/\r?\n/g, '');
  const textWithoutParts = oneLine.startsWith('/') ? oneLine : field;
  return (joinNumberedParts(oneLine) ?? textWithoutParts)
    .replace(/\b(EREF|KREF|MREF)\+(NOTPROVIDED|NONREF)?/g, ' ')
    .replace(/\b(SVWZ|CRED|DEBT|ABWA|ABWE)\+/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();
}
