// BNN 3 is the price list of German organic wholesalers. It has no headings: each field has a fixed place.
import { countBy, range } from 'es-toolkit';
import type { Cell, Rows } from '../cell';
import { withGermanUnitsInWords } from '../units';
import type { PriceLine, PriceTable } from './meanings';

/** The keys stand for the reduced and the full rate. These are the German ones. */
export const bnnTaxRates: Readonly<Record<string, string>> = { 1: '7', 2: '19' };

export const isBnn = ({ heading }: PriceTable): boolean => heading.cells[33] === 'MwSt (BNN)';

/** The fields that are read, by their places from 0. Four lower prices follow, each behind its quantity. */
const headingsIn = (currency: Cell | undefined): Readonly<Record<number, string>> => ({
  0: 'Artikelnummer',
  1: 'Lieferbar',
  6: 'Bezeichnung',
  22: 'Gebinde',
  23: 'Ladeneinheit',
  24: 'Preiseinheit',
  26: 'Pfand',
  27: 'Gebindepfand',
  33: 'MwSt (BNN)',
  35: 'UVP brutto',
  37: `Einzelpreis netto ${currency ?? ''}`.trim(),
  ...Object.fromEntries(range(40, 54).flatMap((at) => (at % 4 < 2 ? [[at, at % 4 ? 'Preis' : 'Staffelmenge']] : []))),
});

const fieldOf = (cells: readonly Cell[], at: number): string => `${cells[at] ?? ''}`.trim();
const isSet = (text: string): boolean => /[1-9]/.test(text);

/** X and V mark what is no longer listed. Field 60 has P for a deposit, and field 61 marks a promotion. */
function statusOf(cells: readonly Cell[], deposits: ReadonlySet<string>): string {
  if (/^[XV]$/i.test(fieldOf(cells, 1))) return 'nein';
  if (fieldOf(cells, 60) === 'P' || deposits.has(fieldOf(cells, 0))) return 'Pfand';
  const days = [62, 63].map((at) => fieldOf(cells, at).replace(/^(\d{4})(\d\d)(\d\d)$/, '$3.$2.$1'));
  return /[AJ1-9]/.test(fieldOf(cells, 61)) ? `Aktion ${days.filter(Boolean).join('–')}`.trim() : 'ja';
}

/** A BNN list gets headings in place of its first line, and loses its last line. Other rows are returned as they are. */
export function withBnnHeadings(rows: Rows): Rows {
  const [first = [], ...articles] = rows;
  if (first[0] !== 'BNN' || `${first[1]}` !== '3') return rows;
  const headings = headingsIn(first[6]);
  // An article has the number of its deposit, and the row with that number has the amount.
  const deposits = new Set(articles.flatMap((cells) => [fieldOf(cells, 26), fieldOf(cells, 27)]).filter(isSet));
  const priceOf = new Map(articles.map((cells) => [fieldOf(cells, 0), fieldOf(cells, 37)]));
  const amountOf = (number: string) => (isSet(number) ? priceOf.get(number) || `Nr. ${number}` : '');
  const toRow = (cells: Readonly<Record<number, Cell>>) =>
    range(54).map((at) => (headings[at] ? (cells[at] ?? '') : ''));
  const withPlainFields = (cells: readonly Cell[]) => {
    const field = (at: number) => fieldOf(cells, at);
    return Object.assign([...cells], {
      1: statusOf(cells, deposits),
      6: `${field(6)} ${field(7)}`.trim(),
      23: withGermanUnitsInWords(field(23)),
      // Field 25 marks weighed goods. A factor other than 1 is left for a person to read.
      24: field(25) === 'J' ? 'kg' : /^(?:[01](?:,0+)?)?$/.test(field(24)) ? '' : `Faktor ${field(24)}`,
      26: amountOf(field(26)),
      27: amountOf(field(27)),
      // The fixed shop price, or else the one that the maker or the wholesaler recommends.
      35: [field(34), field(35), field(36)].find(isSet) ?? '',
    });
  };
  return [toRow(headings), ...articles.map((cells) => (cells[0] === '' ? [] : toRow(withPlainFields(cells))))];
}

const isPromotion = (line: PriceLine): boolean => line.text(1).startsWith('Aktion');

/** Gives the function that skips a deposit, and one of the two rows of an article that is in a promotion. */
export function bnnFilter({ lines }: PriceTable) {
  const counts = countBy(lines, (line) => `${line.text(0)} ${isPromotion(line) ? 'Aktion' : line.text(1)}`);
  return (line: PriceLine): void => {
    if (line.text(1) === 'Pfand') throw line.skip('IS_DEPOSIT');
    const hasBoth = counts[`${line.text(0)} ja`] && counts[`${line.text(0)} Aktion`];
    if (hasBoth && (line.ask('PROMOTION', ['REGULAR', 'PROMOTION'], 6) === 'PROMOTION') !== isPromotion(line))
      throw line.skip('OTHER_PRICE_COUNTS');
    if (isPromotion(line)) line.doubt('IS_PROMOTION', 1);
  };
}
