// Declares how a supplier's price list is read by the general reader of lists: what its columns can mean, and how a row
// becomes an article. It also computes each row's "shape", a key that is equal for rows that are written and read
// alike.
import { join } from 'node:path';
import type { ListKind, TakenLine } from '../list/kind';
import { namesOtherCurrency } from '../units';
import { articleReader } from './article';
import { bnnFilter, isBnn, withBnnHeadings } from './bnn';
import { saleChoices } from './chosen-sale';
import { settleCodes } from './codes';
import { decideChosenPrices, decideColumns } from './columns';
import { asPlainTable } from './layout';
import { doubtLookAlikes } from './look-alikes';
import {
  listPrices,
  meanings,
  priceColumnsOf,
  type ListedArticle,
  type Meaning,
  type PriceLine,
  type PriceListKnown,
  type PriceTable,
} from './meanings';
import { newHeadingAsker } from './new-headings';
import { measureOf, parsePack } from './packs';
import { pickColumns } from './pick-columns';
import { findLoneText, sectionReader } from './sections';
import { couldMean, settleQuantities } from './unused-columns';
import { mentions } from './words';

export const prices: ListKind<Meaning, ListedArticle, PriceListKnown> = {
  name: 'prices',
  file: join(__dirname, 'kind.js'),
  meanings,
  // More than one column can have these meanings. A `tierPrice` applies from the quantity in `from` on.
  several: ['variety', 'from', 'tierPrice'],
  // The person can type one value for all rows in place of these columns, or for their empty cells.
  constants: ['unit', 'tax'],
  // For these, a heading counts even if only one of its words is known.
  takesProposed: ['code', 'name', 'article', 'variety', 'section', 'unit', 'content', 'from'],
  // A table needs one meaning of each group.
  needs: [
    ['name', 'article'],
    ['price', 'unitPrice', 'casePrice', 'grossPrice'],
  ],
  groups: {
    options: saleChoices,
    isHeading: (line) => findLoneText(line) !== undefined,
    isUnclear: (table) => !(['unit', 'content', 'pack', 'priceUnit'] as const).some((meaning) => table.has(meaning)),
  },
  repeatsRows: true,
  readsAllSheets: true,
  reshape: (rows) => asPlainTable(withBnnHeadings(rows)),
  decide: decideColumns,
  isUnattended: ({ isPreview }) => !isPreview,
  pickColumns,
  couldMean,
  rowReader,
  shapeOf: describeShape,
  check(lines, known, report) {
    // If a list has several sheets, an article without a section gets the name of its sheet as one.
    if (new Set(lines.map(({ table }) => table.sheet)).size > 1)
      for (const line of lines) line.value = { section: line.table.sheet.slice(0, 60), ...line.value };
    settleCodes(lines, known, report);
    doubtLookAlikes(lines);
  },
};

/**
 * Checks a table's prices and currency, and returns the function that reads a row as an article. That function returns
 * undefined for a section's heading, and for every row of a table with a fault.
 */
function rowReader(table: PriceTable, known: PriceListKnown) {
  if (table.chosen.size > 0) table.columns = decideChosenPrices(table);
  const remarks = [...table.title.split(' \n '), ...table.lines.flatMap((line) => findLoneText(line) ?? [])];
  const hasFault = reportPriceFault(table, known.currency);
  confirmCurrency(table, known.currency, remarks);
  if (hasFault) return () => undefined;
  settleQuantities(table);
  const readArticle = articleReader(table, known, remarks);
  const sectionOf = sectionReader(table, known.isPreview);
  const askAboutHeading = newHeadingAsker(table, known.isPreview);
  // BNN is the format of German organic wholesalers. Its rows for deposits and promotions need a check of their own.
  const filterBnnRow = isBnn(table) ? bnnFilter(table) : undefined;
  return (line: PriceLine): ListedArticle | undefined => {
    const section = sectionOf(line);
    if (section === undefined) return undefined;
    filterBnnRow?.(line);
    askAboutHeading(line);
    return readArticle(line, section);
  };
}

/** Matches a heading whose prices are in cents or in thousands, such as "Price (cents)" and "Price (in 1,000)". */
const scaledPrices = /\b(?:cents?|centimes|céntimos|pence)\b|\(p\)|[('’] ?(?:in )?1?[.,]?000\b/i;

/** Matches what may name a currency in a sentence: a sign, or three capitals after "in" or after a bracket. */
const currencyInSentence = /\p{Sc}|(?<=\b(?:in|en|em|IN|EN) |\()[A-Z]{3}\b/gu;

/**
 * Reports why the columns with prices can't be read, and returns whether there is such a fault. A person can overrule a
 * heading that names another currency.
 */
function reportPriceFault(table: PriceTable, currency: string): boolean {
  const { columns, report, heading, prefix } = table;
  const headings = priceColumnsOf(table).map((index) => table.headingOf(index));
  const place = prefix + heading.row;
  const foreignHeading = headings.find((text) => scaledPrices.test(text) || namesOtherCurrency(text, currency));
  const hasSeveralPrices = (columns.price?.length ?? 0) > 1;
  const hasSeveralNames = (columns.name ?? columns.article ?? []).length > 1;
  const areTablesSideBySide = hasSeveralPrices && hasSeveralNames && headings[0] === headings[1];
  if (areTablesSideBySide) report.fail('SIDE_BY_SIDE', { place });
  else if (columns.price && columns.unitPrice) report.fail('SEVERAL_PRICES', { place, text: headings.join(', ') });
  else if (foreignHeading && !hasSeveralPrices) {
    const values = { place, text: foreignHeading, currency };
    if (report.mayAsk('CURRENCY:HEADING')) return report.require('CURRENCY:HEADING', ['OWN'], values) !== 'OWN';
    report.fail('PRICES_IN_OTHER_CURRENCY', values);
  } else return false;
  return true;
}

/** If a remark such as "All prices in USD" names another currency, the person has to confirm the association's own. */
function confirmCurrency({ report }: PriceTable, currency: string, remarks: readonly string[]): void {
  const text = remarks.find(
    (remark) => mentions(remark, 'price') && namesOtherCurrency(remark, currency, currencyInSentence),
  );
  if (text) report.require('CURRENCY', ['OWN'], { text: text.slice(0, 120), currency });
}

/** Returns "m" for a measure, "x" for the sign of multiplication, and "a" for any other word. */
function classifyWord(word: string): string {
  if (measureOf(word)) return 'm';
  return word.toLowerCase() === 'x' ? 'x' : 'a';
}

/** "6 x 500 g" and "12x1 kg" are both "9x9m". A figure is "9", or "8" if it is ambiguous, as "1.250" is. */
const toPattern = (text: string): string =>
  text
    .replace(/\p{L}+/gu, classifyWord)
    .replace(/\d+(?:[.,]\d+)*/g, (figure) => (/^[1-9]\d{0,2}[.,]\d{3}$/.test(figure) ? '8' : '9'))
    .replace(/[\s.]/g, '')
    .replace(/a+/g, 'a');

/** Whether an article's name contains a pack, such as "6 x 1 kg". The price may then be for one unit of that pack. */
function namesPack(name: string): boolean {
  // The measure stands behind the count in "6 x 1 kg", and before it in "1 kg x 6".
  const packs = [...name.matchAll(/\d ?[x×*] ?[\d.,]+ ?(\p{L}+)|\d ?(\p{L}+?) ?[x×*] ?\d/giu)];
  return packs.some(([, wordBehind, wordBefore]) => {
    const baseUnit = measureOf(wordBehind ?? wordBefore ?? '')?.unit;
    return baseUnit === 'kg' || baseUnit === 'l';
  });
}

/**
 * Returns the word that a pack counts together with the row's unit, such as "pcs box". Both belong to the shape, since
 * "100 pcs" is a case beside the unit "piece", but may be the content of the unit "box".
 */
function describeCounted(line: PriceLine): string {
  const counted = parsePack(line.text('pack'))?.counted;
  return counted ? `${counted} ${line.text('unit').replace(/[\d.,]+ ?/g, '')}`.toLowerCase() : '';
}

/** Describes how the pack and the price are written, and how they were read. A person checks one row of each shape. */
function describeShape(line: TakenLine<Meaning, ListedArticle>): string {
  const { name, unit, caseSize, step, taxRate, tiers, deposit, priceAlone } = line.value;
  const cellTexts = (['unit', 'content', 'pack', 'priceUnit', ...listPrices] as const).map((meaning) =>
    line.text(meaning),
  );
  const isOrderedInWholeCases = caseSize === step;
  const isCaseWithPackInName = isOrderedInWholeCases && namesPack(name);
  const hasLowerPrices = tiers.length > 1;
  const lacksDeposit = !deposit;
  const lacksShopPrice = !priceAlone;
  return [
    ...cellTexts.map(toPattern),
    toPattern(unit),
    describeCounted(line),
    isCaseWithPackInName,
    isOrderedInWholeCases,
    taxRate,
    hasLowerPrices,
    lacksDeposit,
    lacksShopPrice,
    line.choice,
  ].join('|');
}
