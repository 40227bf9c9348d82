// Corrects by the cells what the headings of a price list propose.
import { partition, sortBy, uniq } from 'es-toolkit';
import { wordsOf, type Columns } from '../headings';
import { isContainer } from '../units';
import { holdsMostly, roughly } from './figures';
import type { Meaning, PriceLine, PriceTable } from './meanings';
import { amountIn, packOf } from './packs';
import { includesTax, means, mentions, pricedPer } from './words';

/** The meaning of each column, by its index. */
type Meanings = Map<number, Meaning>;

export const listPrices = ['unitPrice', 'price', 'casePrice', 'grossPrice'] as const;

const having = (meanings: Meanings, ...wanted: readonly Meaning[]): number[] =>
  [...meanings.keys()].filter((index) => wanted.includes(meanings.get(index)!));

/** Gives the function that applies these steps to the columns of a table. */
const deciding =
  (...steps: readonly ((table: PriceTable, meanings: Meanings) => void)[]) =>
  (table: PriceTable): Columns<Meaning> => {
    const meanings: Meanings = new Map();
    for (const [meaning, indexes = []] of Object.entries(table.columns))
      for (const index of indexes) meanings.set(index, meaning as Meaning);
    for (const decide of steps) decide(table, meanings);
    const columns: Partial<Record<Meaning, number[]>> = {};
    for (const [index, meaning] of meanings) (columns[meaning] ??= []).push(index);
    return columns;
  };

export const decideColumns = deciding(
  decideNames,
  decideCounts,
  decideUnit,
  decidePrices,
  decideTiers,
  keepOnePrice,
  decideCasePrice,
);

/** Applies to what a person chose, who may call a lower price just a price, and name prices with and without tax. */
export const decideChosenPrices = deciding(decideTiers, (_table, meanings) => {
  if (having(meanings, 'price', 'unitPrice').length > 0)
    for (const index of having(meanings, 'grossPrice')) meanings.set(index, 'other');
});

function decideNames(table: PriceTable, meanings: Meanings): void {
  for (const index of having(meanings, 'code', 'number', 'article'))
    if (countsRows(table, index)) meanings.set(index, 'other');
  // A code that many rows share is that of a group or a tariff.
  for (const index of having(meanings, 'code', 'number'))
    if (uniq(table.cells(index)).length * 3 < table.cells(index).length) meanings.delete(index);
  // Only one column tells what is available. The others are named as not used.
  for (const index of having(meanings, 'available').slice(1)) meanings.delete(index);
  const [[name], [article]] = [having(meanings, 'name'), having(meanings, 'article')];
  if (name === undefined || article === undefined || table.chosen.has(name)) return;
  // Beside "Description", the column "Product" has the names if it has words.
  const hasWords = table.hasMostly(article, (text) => /\p{Ll}{3}/u.test(text) && !/^\S*\d\S*$/.test(text));
  if (hasWords && mentions(table.headingOf(name), 'description')) meanings.set(name, 'other');
}

/** "Per" is a heading for what prices are for, but "Pieces per box" has nothing to do with prices. */
function decideCounts(table: PriceTable, meanings: Meanings): void {
  for (const index of having(meanings, 'priceUnit')) {
    const heading = table.headingOf(index);
    if (table.chosen.has(index) || !pricedPer.test(heading) || mentions(heading, 'price')) continue;
    if (mentions(heading, 'case')) meanings.set(index, 'pack');
    else meanings.delete(index);
  }
  // Beside a column of counts, "Packaging" only says what the pack is made of.
  const [counts, words] = partition(having(meanings, 'pack'), (index) =>
    table.hasMostly(index, (text) => /[1-9]/.test(text)),
  );
  if (counts.length > 0) for (const index of words) meanings.delete(index);
}

/** Units are known by their cells, whatever the heading says. */
function decideUnit(table: PriceTable, meanings: Meanings): void {
  if (having(meanings, 'unit', 'content').length > 0) return;
  const isUnit = (text: string) =>
    text.length <= 20 && (means(text, 'piece') || isContainer(text) || !!amountIn(text, roughly));
  const isFree = (index: number) => (meanings.get(index) ?? 'priceUnit') === 'priceUnit' && !table.chosen.has(index);
  const index = [...table.heading.cells.keys()].find((one) => isFree(one) && table.hasMostly(one, isUnit));
  if (index !== undefined && !(meanings.has(index) && having(meanings, 'pack', 'caseName').length > 0))
    meanings.set(index, 'unit');
}

/** Whether a column counts 1, 2, 3. Next month, the same number would be another article. */
function countsRows({ lines, leftOut }: PriceTable, index: number): boolean {
  const texts = sortBy([...lines, ...leftOut], ['row']).map((line) => line.text(index));
  const numbers = texts.filter((text) => /^[1-9]\d*\.?$/.test(text)).map(Number);
  const steps = numbers.slice(1).filter((number, at) => number === numbers[at]! + 1 || number === 1);
  return numbers[0] === 1 && numbers.includes(2) && steps.length >= (numbers.length - 1) * 0.75;
}

/** A heading such as "Case price incl. VAT" has the words of several meanings. */
function decidePrices(table: PriceTable, meanings: Meanings): void {
  for (const index of table.heading.cells.keys()) {
    const [heading, meaning] = [table.headingOf(index), meanings.get(index)!];
    const isPrice = mentions(heading, 'price') || (listPrices as readonly string[]).includes(meaning);
    if (!isPrice || table.chosen.has(index) || ['other', 'from', 'deposit', 'discount', 'currency'].includes(meaning))
      continue;
    // "Price unit" can have "kg" or 100, and "Price/unit" has prices.
    if (
      meaning === 'priceUnit' &&
      !table.hasMostly(index, (text) => /\d/.test(text) && !/^10*( ?\p{L}+)?$/u.test(text))
    )
      continue;
    const byHeading = priceMeaningOf(heading);
    if (table.cells(index).length > 0 && !table.cells(index).some((cell) => /\d/.test(`${cell}`)))
      meanings.set(index, 'other');
    else if (byHeading !== 'price' || !/Price/.test(meaning)) meanings.set(index, byHeading);
  }
}

function priceMeaningOf(heading: string): Meaning {
  if (mentions(heading, 'shop')) return 'priceAlone';
  if (mentions(heading, 'case')) return 'casePrice';
  if (mentions(heading, 'piece')) return 'unitPrice';
  return includesTax(heading) ? 'grossPrice' : 'price';
}

/** The quantity from which a price applies, as in "Price from 12" and "12+". */
export const quantityIn = (heading: string): string | undefined =>
  /(\d+) ?\+/.exec(heading)?.[1] ?? /\b(?:from|partir de|des|desde|ab|vanaf) (\d+)\b/.exec(wordsOf(heading))?.[1];

/** A lower price has its quantity in its heading, or in a column before it. */
function decideTiers(table: PriceTable, meanings: Meanings): void {
  const first = Math.min(...having(meanings, ...listPrices));
  const hasOtherPrice = having(meanings, ...listPrices).some((index) => !Number(quantityIn(table.headingOf(index))));
  for (const index of having(meanings, 'from', ...listPrices)) {
    const quantity = Number(quantityIn(table.headingOf(index)));
    const isTier =
      quantity > 1 ? hasOtherPrice || index !== first : meanings.get(index - 1) === 'from' && index !== first;
    if (isTier) meanings.set(index, 'tierPrice');
  }
}

/** Of several prices, one that a person chose counts, and else one without tax that is for the article itself. */
function keepOnePrice(table: PriceTable, meanings: Meanings): void {
  const dropsFor = (isWorse: (index: number) => boolean): void => {
    const all = having(meanings, ...listPrices);
    if (!all.every(isWorse)) for (const index of all.filter(isWorse)) meanings.set(index, 'other');
  };
  dropsFor((index) => !table.chosen.has(index) && table.cells(index).length === 0);
  dropsFor((index) => !table.chosen.has(index) && includesTax(table.headingOf(index)));
  const ofOne = having(meanings, 'unitPrice', 'price', 'grossPrice');
  const isWorse = ofOne.some((index) => table.chosen.has(index))
    ? (index: number) => !table.chosen.has(index)
    : (index: number) => meanings.get(index) === 'price' && pricedPer.test(table.headingOf(index));
  if (!ofOne.every(isWorse)) for (const index of ofOne.filter(isWorse)) meanings.set(index, 'other');
}

/** A case price is units × unit price, and a shop price is rarely below our price. */
function decideCasePrice(table: PriceTable, meanings: Meanings): void {
  const [[one, other, third], [shop]] = [having(meanings, ...listPrices), having(meanings, 'priceAlone')];
  const compare = (test: (ratio: number, count: number) => boolean, price?: number, base?: number) =>
    holdsMostly(table, (line) => {
      const [ratio, count] = [roughly(line.cell(price)) / roughly(line.cell(base)), countIn(line)];
      return count > 1 && ratio > 0 && ratio < Infinity ? test(ratio, count) : undefined;
    });
  if (other === undefined) {
    const isOfCase =
      meanings.get(one!) === 'price' && compare((ratio, count) => ratio > 1.2 && ratio <= count, one, shop);
    if (isOfCase) meanings.set(one!, 'casePrice');
  } else if (third === undefined)
    for (const [ofCase, ofUnit] of [
      [one!, other],
      [other, one!],
    ] as const)
      if (compare((ratio, count) => Math.abs(ratio / count - 1) < 0.1, ofCase, ofUnit))
        meanings.set(ofCase, 'casePrice').set(ofUnit, 'unitPrice');
}

/** The units in a row's case, to compare columns by. */
export const countIn = (line: PriceLine): number =>
  roughly(packOf(line.text('unit'), line.text('content'), line.text('pack'))?.count ?? 1);

/** The columns that nothing is known of, neither by their headings nor from the person. */
export function unusedColumns({ columns, chosen, heading }: PriceTable): number[] {
  const known = new Set([...Object.values(columns).flat(), ...chosen.keys()]);
  return [...heading.cells.keys()].filter((index) => !known.has(index));
}
