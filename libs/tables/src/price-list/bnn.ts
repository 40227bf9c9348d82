// BNN 3 is the price list of German organic wholesalers. It has no headings: each field has a fixed place.
import { range } from 'es-toolkit';
import type { Cell, Rows } from '../cell';

export const bnnTaxHeading = 'MwSt (BNN)';
/** The keys stand for the reduced and the full rate. These are the German ones. */
export const bnnTaxRates: Readonly<Record<string, string>> = { 1: '7', 2: '19' };

/** The fields that are read, by their places from 0. Four lower prices follow, each behind its quantity. */
const headingsIn = (currency: Cell | undefined): Readonly<Record<number, string>> => ({
  0: 'Artikelnummer',
  1: 'Lieferbar',
  6: 'Bezeichnung',
  22: 'Gebinde',
  23: 'Ladeneinheit',
  24: 'Preiseinheit',
  26: 'Pfand',
  33: bnnTaxHeading,
  35: 'UVP brutto',
  37: `Einzelpreis netto ${currency ?? ''}`.trim(),
  ...Object.fromEntries(
    [40, 44, 48, 52].flatMap((at) => [
      [at, 'Staffelmenge'],
      [at + 1, 'Preis'],
    ]),
  ),
});

function withPlainFields(cells: readonly Cell[]): readonly Cell[] {
  const field = (at: number): string => `${cells[at] ?? ''}`;
  const deposit = [field(26), field(27)].find((number) => /[1-9]/.test(number));
  return Object.assign([...cells], {
    // X and V mark what is no longer listed, for good or for a time.
    1: /^[XV]$/.test(field(1)) ? 'nein' : 'ja',
    6: `${field(6)} ${field(7)}`.trim(),
    // Field 25 marks weighed goods. A factor other than 1 is left for a person to read.
    24: field(25) === 'J' ? 'kg' : /^(?:[01](?:,0+)?)?$/.test(field(24)) ? '' : `Faktor ${field(24)}`,
    // The list has only the number of a deposit, and not its amount.
    26: deposit ? `Nr. ${deposit}` : '',
  });
}

/** A BNN list gets headings in place of its first line, and loses its last line. Other rows are returned as they are. */
export function withBnnHeadings(rows: Rows): Rows {
  const [first = [], ...articles] = rows;
  if (first[0] !== 'BNN' || `${first[1]}` !== '3') return rows;
  const headings = headingsIn(first[6]);
  const toRow = (cells: Readonly<Record<number, Cell>>) =>
    range(54).map((at) => (headings[at] ? (cells[at] ?? '') : ''));
  return [toRow(headings), ...articles.map((cells) => (cells[0] === '' ? [] : toRow(withPlainFields(cells))))];
}
