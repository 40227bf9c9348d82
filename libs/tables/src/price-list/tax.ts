// Reads the rate of tax. A column can have rates, keys such as 1 and 2, or amounts.
import { sortBy, uniq } from 'es-toolkit';
import { textIn } from '../cell';
import { bnnTaxHeading, bnnTaxRates } from './bnn';
import { isBlank, roughly, type Figures } from './figures';
import type { PriceLine, PriceTable } from './meanings';
import { means } from './words';

/** A rate of 50 % or more is taken for a mistake. */
const highestRate = 0.5;
const mostKeys = 6;

/**
 * Gives the function that reads a row's rate, as a fraction.
 * @param price the column of the list price
 * @param usualRate the rate of rows that have none
 */
export function taxReader(table: PriceTable, figures: Figures, price: number, usualRate: string | undefined) {
  const texts = uniq(table.cells('tax').map(textIn)).filter((text) => !isBlank(text) && !means(text, 'exempt'));
  const ratesOfAmounts = findRatesOfAmounts(table, price, texts);
  const keys = ratesOfAmounts ? [] : findKeys(table, texts);
  const isBnn = table.heading.cells.includes(bnnTaxHeading);
  return (line: PriceLine): number => {
    const text = line.text('tax');
    if (means(text, 'exempt')) return 0;
    if (isBlank(text)) return usualRate === undefined ? askRate(line, 'TAX_RATE') : Number(usualRate);
    if (keys.includes(text)) return askRate(line, `TAX_KEY:${text}`, isBnn ? bnnTaxRates[text] : undefined);
    const rate = ratesOfAmounts
      ? ratesOfAmounts.find((one) => fits(line, price, one))
      : asFraction(figures.in(line, 'tax')!, text);
    if (rate === undefined || rate >= highestRate) throw line.refuse('NOT_A_RATE', 'tax');
    return rate;
  };
}

/** "6 %", "6" and 0.06 are the same rate. */
const asFraction = (figure: number, text: string): number =>
  text.includes('%') || figure >= 1 ? figure / 100 : figure;

/** The answer is typed, in percent. */
function askRate(line: PriceLine, question: string, proposed?: string): number {
  const rate = roughly(line.ask(question, [], 'tax', proposed).replace('%', '')) / 100;
  if (!(rate < highestRate)) throw line.refuse('NOT_A_RATE', undefined, { text: line.ask(question, []) });
  return rate;
}

/** Short words such as "V" are keys. So are figures, if 2 occurs beside 1 or in most rows, or if 1 is the only one. */
function findKeys(table: PriceTable, texts: readonly string[]): string[] {
  const numbers = texts.filter((text) => /^[1-9]$/.test(text));
  // The rates of Turkey are 1, 10 and 20.
  const areKeys =
    (numbers.includes('2') && numbers.includes('1')) ||
    (table.hasMostly('tax', (text) => /^[012]$/.test(text)) && !texts.some((text) => /^[12]0$/.test(text)));
  const keys = [...texts.filter((text) => /^[\p{L}*][\p{L}\d* -]{0,19}$/u.test(text)), ...(areKeys ? numbers : [])];
  return keys.length <= mostKeys ? keys : [];
}

const fits = (line: PriceLine, price: number, rate: number): boolean =>
  Math.abs(roughly(line.cell(price)) * rate - roughly(line.cell('tax'))) < 0.0051;

/**
 * The rates, if the column has amounts: then they follow the prices, a total stands beside them, or they are above any country's rate. Amounts are
 * rounded, so the highest prices show the rates best.
 */
function findRatesOfAmounts({ lines }: PriceTable, price: number, texts: readonly string[]): number[] | undefined {
  const taxed = lines.filter((line) => roughly(line.cell('tax')) > 0 && roughly(line.cell(price)) > 0);
  if (taxed.length === 0 || texts.some((text) => text.includes('%'))) return undefined;
  const rates = [0];
  for (const line of sortBy(taxed, [(one) => -roughly(one.cell(price))])) {
    if (rates.some((rate) => fits(line, price, rate))) continue;
    const exact = roughly(line.cell('tax')) / roughly(line.cell(price));
    const rate = [100, 200, 1000]
      .map((parts) => Math.round(exact * parts) / parts)
      .find((one) => fits(line, price, one));
    if (rates.push(rate ?? NaN) > mostKeys || exact >= highestRate) return undefined;
  }
  const hasTotal = (line: PriceLine) =>
    line.cells.some((cell) => Math.abs(roughly(cell) - roughly(line.cell(price)) - roughly(line.cell('tax'))) < 0.0051);
  const isNoRate = (line: PriceLine) => roughly(line.cell('tax')) > 0.27 && roughly(line.cell('tax')) < 1;
  return taxed.every(hasTotal) ||
    taxed.some(isNoRate) ||
    (rates.length - 1) * 2 <= uniq(taxed.map((line) => line.text('tax'))).length - 1
    ? rates
    : undefined;
}
