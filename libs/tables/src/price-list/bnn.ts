// BNN 3 is the price list of German organic wholesalers. It has no headings: each field has a fixed place. This file
// rewrites it as a table with German headings, which is then read like any other price list.
import { countBy, range } from 'es-toolkit';
import type { Cell, Rows } from '../cell';
import { withGermanUnitsInWords } from '../units';
import type { PriceLine, PriceTable } from './meanings';

/** The German rates of tax in percent, by BNN's keys: 1 is the reduced rate, and 2 is the full rate. */
export const bnnTaxRates: Readonly<Record<string, string>> = { 1: '7', 2: '19' };

/** The places of an article's fields, counted from 0. */
const field = {
  code: 0,
  status: 1,
  name: 6,
  secondName: 7,
  caseSize: 22,
  unit: 23,
  priceFactor: 24,
  isWeighed: 25,
  deposit: 26,
  caseDeposit: 27,
  taxKey: 33,
  fixedShopPrice: 34,
  makersShopPrice: 35,
  wholesalersShopPrice: 36,
  price: 37,
  articleKind: 60,
  promotion: 61,
  promotionStart: 62,
  promotionEnd: 63,
} as const;

/** The places of the quantities from which a lower price applies. Each is followed by its price. */
const tierQuantityFields = [40, 44, 48, 52];

/** The rewritten table ends with the last of the lower prices. */
const tableWidth = 54;

/** The place of the currency in the file's first line. */
const currencyField = 6;

const taxHeading = 'MwSt (BNN)';

/** Whether a table was rewritten from a BNN list. Such a table is recognised by the heading that it got for the tax. */
export const isBnn = ({ heading }: PriceTable): boolean => heading.cells[field.taxKey] === taxHeading;

/** Returns the headings of the fields that are read, by their places. */
function buildHeadings(currency: Cell | undefined): Readonly<Record<number, string>> {
  const headings: Record<number, string> = {
    [field.code]: 'Artikelnummer',
    [field.status]: 'Lieferbar',
    [field.name]: 'Bezeichnung',
    [field.caseSize]: 'Gebinde',
    [field.unit]: 'Ladeneinheit',
    [field.priceFactor]: 'Preiseinheit',
    [field.deposit]: 'Pfand',
    [field.caseDeposit]: 'Gebindepfand',
    [field.taxKey]: taxHeading,
    [field.makersShopPrice]: 'UVP brutto',
    [field.price]: `Einzelpreis netto ${currency ?? ''}`.trim(),
  };
  for (const place of tierQuantityFields) {
    headings[place] = 'Staffelmenge';
    headings[place + 1] = 'Preis';
  }
  return headings;
}

const fieldText = (cells: readonly Cell[], place: number): string => `${cells[place] ?? ''}`.trim();

/** A field that is not set is empty or has only zeros. */
const isSet = (text: string): boolean => /[1-9]/.test(text);

/** Returns "nein" for a delisted article, "Pfand" for a deposit, "Aktion" and its days for a promotion, or "ja". */
function describeStatus(cells: readonly Cell[], depositCodes: ReadonlySet<string>): string {
  // X and V mark what is no longer listed.
  if (/^[XV]$/i.test(fieldText(cells, field.status))) return 'nein';
  if (fieldText(cells, field.articleKind) === 'P' || depositCodes.has(fieldText(cells, field.code))) return 'Pfand';
  if (!/[AJ1-9]/.test(fieldText(cells, field.promotion))) return 'ja';
  // "20270118" becomes "18.01.2027".
  const days = [field.promotionStart, field.promotionEnd].map((place) =>
    fieldText(cells, place).replace(/^(\d{4})(\d\d)(\d\d)$/, '$3.$2.$1'),
  );
  return `Aktion ${days.filter(Boolean).join('–')}`.trim();
}

/** Weighed goods are priced by the kilogram. A factor other than 0 or 1, such as "2,5", is left for a person to read. */
function describePriceUnit(cells: readonly Cell[]): string {
  if (fieldText(cells, field.isWeighed) === 'J') return 'kg';
  const factor = fieldText(cells, field.priceFactor);
  return /^(?:[01](?:,0+)?)?$/.test(factor) ? '' : `Faktor ${factor}`;
}

/** Returns the function that replaces the codes in an article's fields by words and amounts. */
function fieldDecoder(articles: Rows): (cells: readonly Cell[]) => readonly Cell[] {
  // An article has the code of its deposit, and the row with that code has the amount.
  const depositFields = articles.flatMap((cells) => [
    fieldText(cells, field.deposit),
    fieldText(cells, field.caseDeposit),
  ]);
  const depositCodes = new Set(depositFields.filter(isSet));
  const priceByCode = new Map(articles.map((cells) => [fieldText(cells, field.code), fieldText(cells, field.price)]));
  const findDepositAmount = (code: string) => (isSet(code) ? priceByCode.get(code) || `Nr. ${code}` : '');
  return (cells) => {
    const text = (place: number) => fieldText(cells, place);
    const shopPrices = [field.fixedShopPrice, field.makersShopPrice, field.wholesalersShopPrice].map(text);
    const decoded = [...cells];
    decoded[field.status] = describeStatus(cells, depositCodes);
    decoded[field.name] = `${text(field.name)} ${text(field.secondName)}`.trim();
    decoded[field.unit] = withGermanUnitsInWords(text(field.unit));
    decoded[field.priceFactor] = describePriceUnit(cells);
    decoded[field.deposit] = findDepositAmount(text(field.deposit));
    decoded[field.caseDeposit] = findDepositAmount(text(field.caseDeposit));
    decoded[field.makersShopPrice] = shopPrices.find(isSet) ?? '';
    return decoded;
  };
}

/** A BNN list gets headings in place of its first line, and loses its last line. Other rows are returned as they are. */
export function withBnnHeadings(rows: Rows): Rows {
  const [firstLine = [], ...articles] = rows;
  if (firstLine[0] !== 'BNN' || `${firstLine[1]}` !== '3') return rows;
  const headings = buildHeadings(firstLine[currencyField]);
  const decodeFields = fieldDecoder(articles);
  const keepHeadedFields = (cells: Readonly<Record<number, Cell>>) =>
    range(tableWidth).map((place) => (headings[place] ? (cells[place] ?? '') : ''));
  const articleRows = articles.map((cells) => (cells[field.code] === '' ? [] : keepHeadedFields(decodeFields(cells))));
  return [keepHeadedFields(headings), ...articleRows];
}

const isPromotion = (line: PriceLine): boolean => line.text(field.status).startsWith('Aktion');

/**
 * Returns the function that skips the rows of deposits. If an article has both a regular row and a row for a promotion,
 * that function asks the person which price counts, and skips the other row.
 */
export function bnnFilter({ lines }: PriceTable) {
  const rowsByCodeAndStatus = countBy(
    lines,
    (line) => `${line.text(field.code)} ${isPromotion(line) ? 'Aktion' : line.text(field.status)}`,
  );
  return (line: PriceLine): void => {
    if (line.text(field.status) === 'Pfand') throw line.skip('IS_DEPOSIT');
    const code = line.text(field.code);
    const hasBothRows = rowsByCodeAndStatus[`${code} ja`] && rowsByCodeAndStatus[`${code} Aktion`];
    if (hasBothRows) {
      const wantsPromotion = line.ask('PROMOTION', ['REGULAR', 'PROMOTION'], field.name) === 'PROMOTION';
      if (wantsPromotion !== isPromotion(line)) throw line.skip('OTHER_PRICE_COUNTS');
    }
    if (isPromotion(line)) line.doubt('IS_PROMOTION', field.status);
  };
}
