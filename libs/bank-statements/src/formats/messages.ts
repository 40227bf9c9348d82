import { sumBy } from 'es-toolkit';
import { dayReader, figureReader, namesMeasure, textIn, type Report } from '@jointly/tables';
import { noBooking, type Books, type Direction, type PlacedRow, type UncheckedList } from '../list';
import { directionInSentence } from '../table/sides';

/** The end of a message, about balances and fees. It is left out of the payment's text. */
const balancesAndFees =
  /[.,;]?\s*\b((the|new|nouveau|your|votre|current|available|nuevo|su|tu|ton|le)\s+)*((m-?pesa|account|e-?money|telebirr|wave|mobile money|compte)\s+)*(balance|solde|saldo|transaction cost|service fee|frais|fee)\b.*$/is;

const feeWord =
  /\b((transaction )?cost|fees?|charge[ds]?|levy|tax|vat|frais|taxe|commission|comisi[oó]n|costo|makato)\b/i;
/** Matches a text that ends just before a fee or a tax: a word for it, followed by no figure and no "balance". */
const beforeFee = new RegExp(`${feeWord.source}(?!\\D*(balance|solde|saldo|salio))\\D{0,20}$`, 'i');

/** A day, as in "2026-01-18", "18/01/26" or "18 January 2026". */
const dayText =
  /\b(\d{4}[-/.]\d{1,2}[-/.]\d{1,2}|\d{1,2}[-/.]\d{1,2}[-/.]\d{2,4}|\d{1,2}(er)?[ -]\p{L}{3,10}\.?[ -]\d{2,4})\b/u;
/** The transaction numbers of Orange Money contain the day: PP260118.1012.A12345 is of 18 January 2026. */
const dayInCode = /\b[A-Z]{2}(\d{2})(\d{2})(\d{2})\.\d{4}\./;
/** A code of capital letters and digits. If it is long enough, it is a transaction number. */
const codePattern = /(?<![\w*])(?=[\w.]*\d)(?=[\w.]*[A-Z])[A-Z0-9]+(?:\.[A-Z0-9]+)*(?![\w*])/g;
/** A figure. Digits after an asterisk are left out, since they belong to a masked telephone number. */
const figurePattern = /(?<![\d*])\d(?:[\d.,\u00a0\u202f ]*\d)?/g;

interface Message {
  readonly text: string;
  readonly direction: Direction;
  readonly amount: string;
  readonly fees: readonly string[];
  readonly day: string;
}

/**
 * Reads confirmation messages of mobile money that were pasted one below the other. Returns undefined for any other
 * text.
 */
export function readMessages(text: string, books: Books, report: Report): UncheckedList | undefined {
  const firstLines = text.slice(0, 4_000).split(/[\r\n]/);
  if (firstLines.some(isHeadingRow)) return undefined;
  const parts = splitMessages(text, books)
    .map((part, index) => ({ row: index + 1, text: textIn(part) }))
    .filter((part) => part.text !== '');
  if (!parts.slice(0, 10).some((part) => parseMessage(part.text, books))) return undefined;
  const messageByPart = parts.map((part) => parseMessage(part.text, books));
  const messages = messageByPart.filter((message) => message !== undefined);
  // It is a list of messages only if at least half of its parts are messages.
  if (messages.length * 2 < parts.length) return undefined;

  // Messages have no title whose dates could help, and no headings that show their language.
  const days = messages.map(({ day }) => day);
  const noTitle = '';
  const noLanguage = undefined;
  const readDay = dayReader(days, noTitle, report);
  const figures = messages.flatMap(({ amount, fees }) => [amount, ...fees]);
  const readFigure = figureReader(figures, books.decimals, noLanguage, report);
  const rows = parts.map((part, index): PlacedRow => {
    const message = messageByPart[index];
    if (!message) return { ...noBooking, ...part };
    const fee = sumBy(message.fees, (feeText) => Number(readFigure(feeText)?.value));
    if (Number.isNaN(fee)) return { ...noBooking, ...part };
    const day = readDay(message.day) ?? '';
    const amount = readFigure(message.amount)?.value ?? '';
    return {
      row: part.row,
      day,
      amount,
      direction: message.direction,
      ...describePayment(message, fee.toFixed(books.decimals)),
    };
  });
  return { rows, isOfMessages: true };
}

/**
 * Whether a line looks like the headings of a table. A table has to be ruled out first, because its rows can sound like
 * messages, such as "Received from Awa;500 KES".
 */
const isHeadingRow = (line: string): boolean =>
  !/\d/.test(line) && line.split(/[;,\t]/).length > 2 && /amount|montant|importe|monto|cr[eé]dit|paid in/i.test(line);

/**
 * Splits a text into messages at its empty lines. Each line is a message of its own if the text has no empty lines, or
 * if several lines of a paragraph are whole messages.
 */
function splitMessages(text: string, books: Books): string[] {
  const paragraphs = text.split(/\r?\n\s*\n/);
  const isWholeMessage = (line: string) => Boolean(parseMessage(line, books)?.day);
  return paragraphs.flatMap((paragraph) => {
    const lines = paragraph.split(/\r?\n/);
    const hasMessagePerLine = paragraphs.length === 1 || lines.filter(isWholeMessage).length > 1;
    return hasMessagePerLine ? lines : [paragraph];
  });
}

/**
 * Reads one message. Returns undefined if the text names no direction or no amount. The first amount in the account's
 * currency is the payment. Fees and balances come after it.
 */
function parseMessage(text: string, { currency }: Books): Message | undefined {
  const direction = directionInSentence(text);
  // A message is short. The limit keeps the search in a long text fast.
  const figures = [...text.slice(0, 1_000).matchAll(figurePattern)];
  const [amount, ...laterAmounts] = figures.filter((match) => isAmountOfMoney(match, text, currency));
  const followsFeeWord = ({ index }: RegExpExecArray) => beforeFee.test(text.slice(0, index).slice(-60));
  const fees = laterAmounts.filter(followsFeeWord).map(([fee]) => fee);
  const day = dayText.exec(text)?.[0] ?? readDayInTransactionNumber(text);
  if (!direction || !amount) return undefined;
  return { text, direction, amount: amount[0], fees, day };
}

/** Whether a figure in a text stands beside the name or sign of the currency, or after "fee:". */
function isAmountOfMoney(match: RegExpExecArray, text: string, currency: string): boolean {
  const textBefore = text.slice(0, match.index);
  const wordBefore = /([\p{L}\p{Sc}]+)\.?\s?$/u.exec(textBefore)?.[1];
  const wordAfter = /^\s?([\p{L}\p{Sc}]+)/u.exec(text.slice(match.index + match[0].length))?.[1];
  const namesCurrency = (word: string | undefined) => word !== undefined && namesMeasure(word, { currency });
  return namesCurrency(wordBefore) || namesCurrency(wordAfter) || /\b(fee|frais):\s*$/i.test(textBefore);
}

function readDayInTransactionNumber(text: string): string {
  const [, year, month, day] = dayInCode.exec(text) ?? [];
  return year ? `20${year}-${month}-${day}` : '';
}

function describePayment({ text }: Message, fee: string): Pick<PlacedRow, 'text' | 'reference' | 'fee'> {
  const reference = text.match(codePattern)?.find(({ length }) => length >= 8);
  const content = text.replace(/^dear \S+ /i, '').replace(balancesAndFees, '');
  return { text: content, reference, fee: { amount: fee, name: feeWord.exec(text)?.[0] ?? '' } };
}
