import { namesMeasure } from '@jointly/tables';
import { dayReader, figureReader } from '../table/cells';
import type { Answers, Direction, PlacedRow, UncheckedList, Unread, Books } from '../list';
import { directionInSentence } from '../table/sides';

/** The end of a message, about balances and fees. It is left out of the payment's text. */
const balancesAndFees =
  /[.,;]?\s*\b((the|new|nouveau|your|votre|current|available|nuevo|su|tu|ton|le)\s+)*((m-?pesa|account|e-?money|telebirr|wave|mobile money|compte)\s+)*(balance|solde|saldo|transaction cost|service fee|frais|fee)\b.*$/is;

/** A day, as in "2026-01-18", "18/01/26" or "18 January 2026". */
const dayText =
  /\b(\d{4}[-/.]\d{1,2}[-/.]\d{1,2}|\d{1,2}[-/.]\d{1,2}[-/.]\d{2,4}|\d{1,2}(er)?[ -]\p{L}{3,10}\.?[ -]\d{2,4})\b/u;
/** The transaction numbers of Orange Money contain the day: PP260118.1012.A12345 is of 18 January 2026. */
const dayInCode = /\b[A-Z]{2}(\d{2})(\d{2})(\d{2})\.\d{4}\./;
/** A code of capital letters and digits. If it is long enough, it is a transaction number. */
const code = /(?<![\w*])(?=[\w.]*\d)(?=[\w.]*[A-Z])[A-Z0-9]+(?:\.[A-Z0-9]+)*(?![\w*])/g;
/** A figure. Digits after an asterisk are left out, since they belong to a masked telephone number. */
const figure = /(?<![\d*])\d(?:[\d.,\u00a0\u202f ]*\d)?/g;

interface Message {
  readonly text: string;
  readonly direction: Direction;
  readonly amount: string;
  readonly day: string;
}

/**
 * Reads confirmation messages of mobile money that were pasted one below the other. Returns undefined for any other
 * text.
 */
export function readMessages(text: string, books: Books, answers: Answers): UncheckedList | undefined {
  // Messages are separated by empty lines or, if there are none, by line breaks.
  const parts = text.split(/\r?\n\s*\n/).length > 1 ? text.split(/\r?\n\s*\n/) : text.split(/\r?\n/);
  const lines = parts.map((part, index) => ({ row: index + 1, text: part.replace(/\s+/g, ' ').trim() }));
  const filled = lines.filter((line) => line.text !== '');
  const isMessage = (line: { readonly text: string }): boolean => parseMessage(line.text, books) !== undefined;
  if (!filled.slice(0, 10).some(isMessage)) return undefined;
  const found = filled.map((line) => ({ ...line, message: parseMessage(line.text, books) }));
  const messages = found.flatMap(({ message }) => message ?? []);
  // It is a list of messages only if at least half of its parts are messages.
  if (messages.length * 2 < filled.length || messages.length === 0) return undefined;
  const readDay = dayReader(
    messages.map(({ day }) => day),
    '', // messages have no title whose dates could help
    answers.dayOrder,
  );
  const readFigure = figureReader(
    messages.map(({ amount }) => amount),
    books.decimals,
    undefined, // the language is known only for lists with headings
    answers.decimalMark,
  );
  const rows: PlacedRow[] = [];
  const unread: Unread[] = [];
  for (const { row, text: content, message } of found) {
    const day = message && readDay(message.day);
    const amount = message && readFigure(message.amount)?.value;
    if (!message || !day || !amount) unread.push({ row, text: content, reason: amount ? 'NO_DAY' : 'NO_AMOUNT' });
    else rows.push({ row, day, amount, direction: message.direction, ...textAndReference(message) });
  }
  return { rows, unread };
}

/** The first amount in the account's currency is that of the payment. Fees and balances come after it. */
function parseMessage(text: string, { currency }: Books): Message | undefined {
  const direction = directionInSentence(text);
  const isOwnCurrency = (word: string | undefined): boolean => Boolean(word) && namesMeasure(word!, { currency });
  const amount = [...text.matchAll(figure)].find(({ index, 0: { length } }) => {
    const before = /([\p{L}\p{Sc}]+)\.?\s?$/u.exec(text.slice(0, index))?.[1];
    const after = /^\s?([\p{L}\p{Sc}]+)/u.exec(text.slice(index + length))?.[1];
    return isOwnCurrency(before) || isOwnCurrency(after);
  });
  return (
    direction && amount && { text, direction, amount: amount[0], day: dayText.exec(text)?.[0] ?? dayInNumber(text) }
  );
}

function dayInNumber(text: string): string {
  const [, year, month, day] = dayInCode.exec(text) ?? [];
  return year ? `20${year}-${month}-${day}` : '';
}

function textAndReference({ text }: Message): Pick<PlacedRow, 'text' | 'reference'> {
  const reference = text.match(code)?.find(({ length }) => length >= 8);
  const content = text.replace(/^dear \S+ /i, '').replace(balancesAndFees, '');
  return { text: content, ...(reference && { reference }) };
}
