import { sumBy, uniq } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import { dayReader, figureReader, textIn, type Report } from '@jointly/tables';
import type { Books, PlacedRow, UncheckedList } from '../list';
import { signs, type Step } from '../table/balance';
import { describePayment, parseMessage, type Message } from './message';
import { findFittingSigns, type FittingSigns } from './message-balances';

interface Part {
  readonly row: number;
  readonly text: string;
  readonly message: Message;
}

/**
 * A message with what it does to the wallet. Its `sign` is 1 for money in and -1 for money out, and `charged` is its
 * fee. Amounts are in minor units.
 */
interface Entry extends Part, Step {
  /** WORDING until the person has said what such a message means, and NO_PAYMENT if they say that it moved no money. */
  obstacle?: PlacedRow['obstacle'];
}

/**
 * Reads confirmation messages of mobile money that were pasted one below the other. Returns undefined for any other
 * text.
 */
export function readMessages(text: string, books: Books, report: Report): UncheckedList | undefined {
  const firstLines = text.slice(0, 4_000).split(/[\r\n]/);
  if (firstLines.some(isHeadingRow)) return undefined;
  const texts = splitMessages(text, books);
  const firstTexts = texts.filter(textIn).slice(0, 10);
  if (!firstTexts.some((part) => parseMessage(part, books).isMessage)) return undefined;
  const parts = texts
    .map((part, index) => ({ row: index + 1, text: textIn(part), message: parseMessage(part, books) }))
    .filter((part) => part.text !== '');
  // It is a list of messages only if at least half of its parts are messages.
  if (parts.filter(({ message }) => message.isMessage).length * 2 < parts.length) return undefined;
  const entries = readEntries(parts, books, report);
  // These are the signs with which each message's balance follows from an earlier balance.
  const fits = findFittingSigns(entries);
  const payments = entries.filter(({ amount, day, message }) => amount && day && !message.hasFailed);
  for (const alike of groupBy(payments, ({ message }) => message.wording).values()) settleSign(alike, fits, report);
  return { rows: entries.map((entry) => toRow(entry, fits, books, report)), isOfMessages: true };
}

function readEntries(parts: readonly Part[], { decimals }: Books, report: Report): Entry[] {
  // Messages have no title whose dates could help, and no headings that show their language.
  const days = parts.map(({ message }) => message.day);
  const noTitle = '';
  const noLanguage = undefined;
  const readDay = dayReader(days, noTitle, report);
  const figures = parts.flatMap(({ message }) => [message.payment, message.balance, ...message.fees]);
  const readFigure = figureReader(figures, decimals, noLanguage, report);
  const readMinor = (text: string) =>
    Number(`${text.startsWith('-') ? '-' : ''}${readFigure(text)?.value}e${decimals}`);
  return parts.map((part) => {
    const { day, payment, fees, balance, direction } = part.message;
    return {
      ...part,
      day: readDay(day),
      amount: readMinor(payment || '0'),
      sign: direction && signs[direction],
      charged: sumBy(fees, readMinor),
      balance: balance ? readMinor(balance) : undefined,
    };
  });
}

/** Sets the sign of messages with one wording. The person is asked if nothing shows it, or if the clues disagree. */
function settleSign(alike: readonly Entry[], fits: FittingSigns, report: Report): void {
  const [first] = alike;
  if (!first) return;
  // A balance shows the direction only if exactly one sign fits it.
  const clearFits = alike.map((entry) => fits.get(entry)).filter((fitting) => fitting?.length === 1);
  const shownSigns = uniq(clearFits.flat());
  if (first.sign) {
    // The wording gives the direction. That stands, unless the balances show only the opposite one.
    if (shownSigns.length === 0 || shownSigns.includes(first.sign)) return;
  } else if (shownSigns.length === 1) {
    for (const entry of alike) entry.sign = shownSigns[0];
    return;
  } else if (clearFits.length === alike.length) {
    // The wording is used for both directions, but each message's own balance decides.
    for (const entry of alike) entry.sign = fits.get(entry)?.[0];
    return;
  }
  const answer = report.askPerson(`WORDING:${first.row}`, ['IN', 'OUT', 'NONE'], { row: `${first.row}` });
  for (const entry of alike) {
    if (answer === 'IN' || answer === 'OUT') entry.sign = signs[answer];
    else entry.obstacle = answer ? 'NO_PAYMENT' : 'WORDING';
  }
}

function toRow(entry: Entry, fits: FittingSigns, { decimals }: Books, report: Report): PlacedRow {
  const { row, text, message, day = '', amount, sign, charged, obstacle } = entry;
  // Whether the message's balance follows from an earlier one. Undefined if that can't be checked.
  const doesFit = fits.get(entry)?.some((fitting) => !sign || fitting === sign);
  // A message that reports a failure still counts if its balance shows that the money moved.
  const isPending = message.hasFailed && !(doesFit && sign);
  if (doesFit !== undefined && !isPending) report.count('BALANCE', doesFit);
  // If no payment was found, it may have been overlooked. A balance that fits rules this out.
  const isRead = (message.payment || doesFit) && !Number.isNaN(amount + charged);
  // `hasRivals` means that another figure could be the payment, or that the fees are unclear.
  const isUnclear = message.mayBeTwoMessages || (!doesFit && (message.hasRivals || charged > amount));
  const unclearAmount = isUnclear ? 'SEVERAL_AMOUNTS' : undefined;
  const doubt = doesFit === false ? 'BALANCE' : unclearAmount;
  return {
    row,
    day,
    amount: isRead ? `${amount / 10 ** decimals}` : '',
    direction: sign === 1 ? 'IN' : 'OUT',
    ...describePayment(text, message.payment, (charged / 10 ** decimals).toFixed(decimals)),
    isPending,
    obstacle,
    remarks: doubt ? [{ code: doubt, values: { text: message.balance } }] : [],
  };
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
  const paragraphs = text
    .replace(/\r\n?/g, '\n')
    .replace(/\p{Zs}+/gu, ' ')
    .split(/\n\s*\n/);
  const isWholeMessage = (line: string) => {
    const { isMessage, payment, day } = parseMessage(line, books);
    return isMessage && payment && day;
  };
  return paragraphs.flatMap((paragraph) => {
    const lines = paragraph.split('\n');
    const hasMessagePerLine = paragraphs.length === 1 || lines.filter(isWholeMessage).length > 1;
    return hasMessagePerLine ? lines : [paragraph];
  });
}
