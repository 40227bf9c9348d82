import { parseMoney } from '@jointly/kernel';
import { withDayForNumber } from '@jointly/tables';
import type { BankLine, BankTable } from './meanings';
import { isDay } from './sample';

const codes = new Set(Intl.supportedValuesOf('currency'));
const signs: Readonly<Record<string, string>> = {
  '€': 'EUR',
  '£': 'GBP',
  '₹': 'INR',
  '¥': 'JPY',
  $: 'USD',
  '₺': 'TRY',
  '₦': 'NGN',
  '₵': 'GHS',
};

/** The currency that a text names by its code or its sign. */
export function findCurrency(text: string): string | undefined {
  const code = text.match(/\b[A-Z]{3}\b/g)?.find((word) => codes.has(word));
  if (code) return code;
  const sign = /\p{Sc}/u.exec(text)?.[0] ?? '';
  return signs[sign];
}

const accountWord = /^(account|compte|cuenta|konto|cont[ao]|rekening|iban|wallet)\b/i;
const afterCurrencyWord = /(?:currency|devise|moneda|divisa|moeda|monnaie|w(?:ä|ae?)hrung)[\s:]*([A-Z]{3})\b/i;

/** Finds the currency at the end of an account's name, as in "Savings (PLN)". "ALL" is more often a word. */
const findCurrencyOfAccount = (name: string): string | undefined =>
  findCurrency(/\b(?!ALL$)[A-Z]{3}\)?$/.exec(name)?.[0] ?? '');

/** Finds the currency in a title such as "Currency: PLN" or "Account 2222 (PLN)". */
function findCurrencyInTitle(title: string): string | undefined {
  const code = findCurrency(afterCurrencyWord.exec(title)?.[1] ?? '');
  const isAboutAccount = accountWord.test(title) && /[\d(]/.test(title);
  return code ?? (isAboutAccount ? findCurrencyOfAccount(title) : undefined);
}

const joinCells = ({ cells }: Pick<BankLine, 'cells'>): string => cells.join(' ').trim();

/**
 * Finds the currency of each line's account, where the list names it. A title counts for the lines below it, up to the
 * title of the next account.
 * @param lines all lines of the table, in their order
 */
export function findAccountCurrencies(table: BankTable, lines: readonly BankLine[]) {
  const accountColumn = table.heading.cells.findIndex((cell) => accountWord.exec(`${cell}`)?.[0] === cell);
  const titles = [table.title, ...table.above.map(joinCells)];
  let currency = titles.map(findCurrencyInTitle).findLast(Boolean) ?? findCurrencyOfAccount(table.sheet);
  const currencies = new Map<BankLine, string | undefined>();
  for (const line of lines) {
    // A line that continues the text of a payment has an empty first cell.
    const mayBeTitle = line.text(0) !== '' && !isDay(withDayForNumber(line.cell('day')));
    if (mayBeTitle) currency = findCurrencyInTitle(joinCells(line)) ?? currency;
    currencies.set(line, findCurrencyOfAccount(line.text(accountColumn)) ?? currency);
  }
  return currencies;
}

/** Whether a decimal text is an amount that this currency can have. */
export function isMoney(amount: string, currency: string): boolean {
  try {
    return Boolean(parseMoney(amount, currency));
  } catch {
    return false;
  }
}
