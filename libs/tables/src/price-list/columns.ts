// Checks by the cells what the headings of a price list propose. The preview shows the result.
import { partition, uniq } from 'es-toolkit';
import { wordsOf, type Columns } from '../headings';
import { isContainer } from '../units';
import { countsRows } from './codes';
import { holdsMostly, roughly } from './figures';
import { countIn } from './goods';
import type { Meaning, PriceTable } from './meanings';
import { amountIn, packIn } from './packs';
import { includesTax, means, mentions, pricedPer } from './words';

export const listPrices = ['unitPrice', 'price', 'grossPrice', 'casePrice'] as const;

/** The meaning of each column, by its index. */
class Meanings extends Map<number, Meaning> {
  of(...wanted: readonly Meaning[]): number[] {
    return [...this].flatMap(([index, meaning]) => (wanted.includes(meaning) ? index : []));
  }

  setAll(indexes: readonly number[], meaning: Meaning): void {
    for (const index of indexes) this.set(index, meaning);
  }
}

/** Gives the function that applies these steps to the columns of a table. */
const deciding =
  (...steps: readonly ((table: PriceTable, meanings: Meanings) => void)[]) =>
  (table: PriceTable): Columns<Meaning> => {
    const meanings = new Meanings();
    for (const [meaning, indexes = []] of Object.entries(table.columns)) meanings.setAll(indexes, meaning as Meaning);
    for (const decide of steps) decide(table, meanings);
    return Object.fromEntries(uniq([...meanings.values()]).map((meaning) => [meaning, meanings.of(meaning)]));
  };

export const decideColumns = deciding(
  takeProposed,
  dropSideTexts,
  decideNames,
  decideUnit,
  decidePrices,
  decideTiers,
  keepOnePrice,
);

/** A person may call a lower price just a price. */
export const decideChosenPrices = deciding(decideTiers);

const isStatus = (text: string): boolean => (['yes', 'no', 'soldOut'] as const).some((word) => means(text, word));
const isAmount = (text: string): boolean => roughly(text) >= 0;

/** The cells that a column needs if its heading has a known word among unknown ones. */
const fittingCells: Partial<Record<Meaning, (text: string) => boolean>> = {
  pack: (text) => Boolean(packIn(text) ?? amountIn(text, roughly)),
  tax: (text) => text.length < 20,
  priceAlone: isAmount,
  deposit: isAmount,
  discount: isAmount,
  step: isAmount,
  weight: (text) => isAmount(text) || amountIn(text, roughly)?.unit === 'kg',
  available: (text) => isStatus(text) || /^\d+$/.test(text),
  unavailable: isStatus,
  currency: (text) => /^(?:[A-Z]{3}|\p{Sc})$/u.test(text),
};

function takeProposed(table: PriceTable, meanings: Meanings): void {
  for (const [meaning, fits] of Object.entries(fittingCells) as [Meaning, (text: string) => boolean][]) {
    const fitting =
      table.proposed[meaning]?.filter((index) => !meanings.has(index) && table.hasMostly(index, fits)) ?? [];
    if (meanings.of(meaning).length === 0) meanings.setAll(fitting, meaning);
  }
  // "Pieces per box" is the case. "Seeds per pack" and "Per tray" are neither the case nor what the price is for.
  for (const index of uniq([...meanings.of('pack', 'priceUnit'), ...(table.proposed.priceUnit ?? [])])) {
    const heading = ` ${wordsOf(table.headingOf(index))}`;
    const isKnown = meanings.get(index) === 'pack' && !table.proposed.pack?.includes(index);
    if (isKnown || !pricedPer.test(heading) || mentions(heading, 'price')) continue;
    if (mentions(heading, 'case') && countsUnits(table, heading)) meanings.set(index, 'pack');
    else meanings.delete(index);
  }
  // "Weight of a crate" is not that of one unit.
  for (const index of table.proposed.weight ?? []) if (mentions(table.headingOf(index), 'case')) meanings.delete(index);
  // Only one column tells what is available.
  for (const index of meanings.of('available').slice(1)) meanings.delete(index);
  // Beside a column of counts, "Packaging" only says what the pack is made of.
  const words = meanings.of('pack').filter((index) => !table.hasMostly(index, (text) => /[1-9]/.test(text)));
  if (words.length < meanings.of('pack').length) for (const index of words) meanings.delete(index);
}

/** "Bottles per crate" counts the units of a case, unless the crate itself is the unit. */
function countsUnits(table: PriceTable, heading: string): boolean {
  const counted = heading.slice(0, heading.search(pricedPer)).trim().replace(/s$/, '');
  const isUnit = counted !== '' && table.hasMostly('unit', (text) => wordsOf(text).split(' ').includes(counted));
  const isInCase = isContainer(counted) && !table.hasMostly('unit', (text) => means(text, 'case'));
  return mentions(heading, 'piece') || mentions(heading, 'count') || isUnit || isInCase;
}

/** "Description" beside "Name", "Name 2" and "VAT code" are no second candidates. */
function dropSideTexts(table: PriceTable, meanings: Meanings): void {
  const free = (meaning: Meaning) => meanings.of(meaning).filter((index) => !table.chosen.has(index));
  const isSideText = (heading: string) => mentions(heading, 'description') || /\D[2-9]$/.test(heading);
  const [sideTexts, names] = partition(free('name'), (index) => isSideText(table.headingOf(index)));
  if (names.some((index) => hasNames(table, index))) meanings.setAll(sideTexts, 'other');
  for (const index of free('code')) if (mentions(table.headingOf(index), 'tax')) meanings.set(index, 'other');
}

const hasNames = (table: PriceTable, index: number | undefined): boolean =>
  table.hasMostly(index, (text) => /\p{L}{3}/u.test(text) && !/^\S*\d\S*$/.test(text));

function decideNames(table: PriceTable, meanings: Meanings): void {
  const isFree = (index: number) => !table.chosen.has(index);
  const counting = meanings.of('code', 'article').filter((index) => isFree(index) && countsRows(table, index));
  if (counting.length > 0)
    meanings.setAll(
      meanings.of('number').filter((one) => countsRows(table, one)),
      'other',
    );
  meanings.setAll(counting, 'other');
  if (meanings.of('number').length === 0) meanings.setAll(counting.slice(0, 1), 'number');
  // A code that many rows share is that of a group or a tariff.
  for (const index of meanings.of('code', 'number'))
    if (uniq(table.cells(index)).length * 3 < table.cells(index).length) meanings.delete(index);
  const [[name], [article]] = [meanings.of('name'), meanings.of('article')];
  // Beside "Description", the column "Product" has the names if it has words.
  const hasWords = table.hasMostly(article, (text) => /\p{Ll}{3}/u.test(text) && !/^\S*\d\S*$/.test(text));
  if (hasWords)
    meanings.setAll(
      meanings.of('name').filter((one) => isFree(one) && mentions(table.headingOf(one), 'description')),
      'other',
    );
  const hasBoth = article !== undefined && meanings.get(name ?? -1) === 'name';
  if (hasBoth && meanings.of('code').length > 0) meanings.setAll(meanings.of('article'), 'other');
  if (hasBoth || meanings.of('code').length > 0) meanings.setAll(meanings.of('number'), 'other');
}

/** Money is no unit. Without a heading for it, a column of units is known by its cells. */
function decideUnit(table: PriceTable, meanings: Meanings): void {
  const isMoney = (text: string) => /\p{Sc}|^\d+[.,]\d\d$/u.test(text);
  for (const index of meanings.of('unit')) if (table.hasMostly(index, isMoney)) meanings.delete(index);
  if (meanings.of('unit', 'content').length > 0 || table.constants['unit']) return;
  const isUnit = (text: string) =>
    text.length <= 20 && (means(text, 'piece') || isContainer(text) || !!amountIn(text, roughly));
  const isFree = (index: number) => (meanings.get(index) ?? 'priceUnit') === 'priceUnit' && !table.chosen.has(index);
  const index = [...table.heading.cells.keys()].find((one) => isFree(one) && table.hasMostly(one, isUnit));
  if (index !== undefined && !(meanings.has(index) && meanings.of('pack', 'caseName').length > 0))
    meanings.set(index, 'unit');
}

/** Each heading with the word "price" is a candidate, such as "Case price incl. VAT". */
function decidePrices(table: PriceTable, meanings: Meanings): void {
  for (const index of table.heading.cells.keys()) {
    const [heading, meaning = ''] = [table.headingOf(index), meanings.get(index)];
    const isPrice = mentions(heading, 'price') || meanings.of(...listPrices).includes(index);
    if (!isPrice || table.chosen.has(index) || /^(?:other|from|deposit|discount|currency)$/.test(meaning)) continue;
    // "Price unit" can have "kg" or 100, and "Price/unit" has prices.
    const hasPrices = table.hasMostly(index, (text) => /\d/.test(text) && !/^10*( ?\p{L}+)?$/u.test(text));
    if (meaning === 'priceUnit' && !hasPrices) continue;
    const byHeading = priceMeaningOf(heading);
    if (table.isFilled(index) && !table.cells(index).some((cell) => /\d/.test(`${cell}`))) meanings.set(index, 'other');
    else if (byHeading !== 'price' || !/Price|Alone/.test(meaning)) meanings.set(index, byHeading);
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
  const first = Math.min(...meanings.of(...listPrices));
  const quantityOf = (index: number) => Number(quantityIn(table.headingOf(index)));
  const hasOtherPrice = meanings.of(...listPrices).some((index) => !quantityOf(index));
  const isTier = (index: number) =>
    quantityOf(index) > 1 ? hasOtherPrice || index !== first : meanings.get(index - 1) === 'from' && index !== first;
  meanings.setAll(meanings.of('from', ...listPrices).filter(isTier), 'tierPrice');
  for (const index of meanings.of('from')) if (meanings.get(index + 1) !== 'tierPrice') meanings.set(index, 'other');
}

/** A price that a person chose counts, and else one without tax. The person is asked about the candidates that remain. */
function keepOnePrice(table: PriceTable, meanings: Meanings): void {
  const drop = (candidates: readonly number[], isWorse: (index: number) => boolean): void => {
    const worse = candidates.filter((index) => !table.chosen.has(index) && isWorse(index));
    if (worse.length < candidates.length) meanings.setAll(worse, 'other');
  };
  drop(meanings.of(...listPrices), (index) => !table.isFilled(index));
  const [gross] = meanings.of('grossPrice');
  drop(meanings.of(...listPrices), (index) => includesTax(table.headingOf(index)));
  if (meanings.of('unitPrice', 'price', 'grossPrice').some((index) => table.chosen.has(index)))
    drop(meanings.of('unitPrice', 'price', 'grossPrice'), () => true);
  drop(
    meanings.of('unitPrice', 'price'),
    (index) => meanings.get(index) === 'price' && pricedPer.test(table.headingOf(index)),
  );
  const [[price], [ofUnit]] = [meanings.of('price'), meanings.of('unitPrice')];
  const isOfCase = holdsMostly(table, (line) => {
    const ratio = roughly(line.cell(price)) / roughly(line.cell(ofUnit));
    return ratio > 0 && countIn(line) > 1 ? Math.abs(ratio / countIn(line) - 1) < 0.1 : undefined;
  });
  if (isOfCase && meanings.of('casePrice').length === 0) meanings.set(price ?? -1, 'casePrice');
  const net = meanings.of('unitPrice', 'price');
  if (net.length > 1) meanings.setAll(net, 'price');
  // Without a column for the rate, the price with tax shows it.
  if (gross !== undefined && net.length > 0 && meanings.of('tax').length === 0) meanings.set(gross, 'grossPrice');
}
