// Checks by the cells what the headings of a price list propose. The preview shows the result.
import { uniq } from 'es-toolkit';
import { wordsOf, type Columns } from '../headings';
import { isContainer } from '../units';
import { countsRows } from './codes';
import { holdsMostly, roughly } from './figures';
import { countIn } from './goods';
import { listPrices, type Meaning, type PriceTable } from './meanings';
import { amountIn, packIn } from './packs';
import { includesTax, means, mentions, pricedPer } from './words';

/** The meaning of each column, by its index. */
class Meanings extends Map<number, Meaning> {
  constructor(private readonly table: PriceTable) {
    super();
    for (const [meaning, indexes = []] of Object.entries(table.columns)) this.setAll(indexes, meaning as Meaning);
  }

  of(...wanted: readonly Meaning[]): number[] {
    return [...this].flatMap(([index, meaning]) => (wanted.includes(meaning) ? index : []));
  }

  setAll(indexes: readonly number[], meaning: Meaning): void {
    for (const index of indexes) this.set(index, meaning);
  }

  /** Leaves out the unfit columns with these meanings, unless a person chose them. */
  drop(wanted: readonly Meaning[], isUnfit: (index: number, heading: string) => boolean): void {
    for (const index of this.of(...wanted))
      if (!this.table.chosen.has(index) && isUnfit(index, this.table.headingOf(index))) this.delete(index);
  }

  /** As `drop`, if a better column remains. The person is asked if several remain. */
  dropWorse(wanted: readonly Meaning[], isWorse: (index: number, heading: string) => boolean): void {
    const isBetter = (index: number) => this.table.chosen.has(index) || !isWorse(index, this.table.headingOf(index));
    if (this.of(...wanted).some(isBetter)) this.drop(wanted, isWorse);
  }
}

export function decideColumns(table: PriceTable): Columns<Meaning> {
  const meanings = new Meanings(table);
  for (const decide of [takeProposed, decideNames, decideUnit, decidePrices, decideTiers, keepOnePrice])
    decide(table, meanings);
  return columnsOf(meanings);
}

/** A person may call a lower price just a price. */
export function decideChosenPrices(table: PriceTable): Columns<Meaning> {
  const meanings = new Meanings(table);
  decideTiers(table, meanings);
  return columnsOf(meanings);
}

const columnsOf = (meanings: Meanings): Columns<Meaning> =>
  Object.fromEntries([...meanings.values()].map((meaning) => [meaning, meanings.of(meaning)]));

const isStatus = (text: string): boolean => means(text, 'yes') || means(text, 'no') || means(text, 'soldOut');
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
  for (const [meaning, fits] of Object.entries(fittingCells) as [Meaning, (text: string) => boolean][])
    for (const index of meanings.of(meaning).length === 0 ? (table.proposed[meaning] ?? []) : [])
      if (!meanings.has(index) && table.hasMostly(index, fits)) meanings.set(index, meaning);
  // "Pieces per box" is the case. "Seeds per pack" and "Per tray" are neither the case nor what the price is for.
  const { pack = [], priceUnit = [] } = table.proposed;
  for (const index of [...pack.filter((one) => meanings.has(one)), ...meanings.of('priceUnit'), ...priceUnit]) {
    const heading = ` ${wordsOf(table.headingOf(index))}`;
    if (!pricedPer.test(heading) || mentions(heading, 'price')) continue;
    if (mentions(heading, 'case') && countsUnits(table, heading)) meanings.set(index, 'pack');
    else meanings.delete(index);
  }
  // "Weight of a crate" is not that of one unit.
  meanings.drop(['weight'], (index, heading) => !!table.proposed.weight?.includes(index) && mentions(heading, 'case'));
  meanings.drop(['available'], (index) => index !== meanings.of('available')[0]);
  // Beside a column of counts, "Packaging" only says what the pack is made of.
  meanings.dropWorse(['pack'], (index) => !table.hasMostly(index, (text) => /[1-9]/.test(text)));
}

/** "Bottles per crate" counts the units of a case, unless the crate itself is the unit. */
function countsUnits(table: PriceTable, heading: string): boolean {
  const counted = heading.slice(0, heading.search(pricedPer)).trim().replace(/s$/, '');
  const isUnit = counted !== '' && table.hasMostly('unit', (text) => wordsOf(text).split(' ').includes(counted));
  const isInCase = isContainer(counted) && !table.hasMostly('unit', (text) => means(text, 'case'));
  return mentions(heading, 'piece') || mentions(heading, 'count') || isUnit || isInCase;
}

function decideNames(table: PriceTable, meanings: Meanings): void {
  const hasWords = (index: number, word: RegExp) =>
    table.hasMostly(index, (text) => word.test(text) && !/^\S*\d\S*$/.test(text));
  // "Name 2" and "Description" give way to a column that has names.
  const isSideText = (_: number, heading: string) => mentions(heading, 'description') || /\D[2-9]$/.test(heading);
  const hasNames = (index: number) => !isSideText(index, table.headingOf(index)) && hasWords(index, /\p{L}{3}/u);
  if (meanings.of('name').some(hasNames) || meanings.of('article').some((index) => hasWords(index, /\p{Ll}{3}/u)))
    meanings.drop(['name'], isSideText);
  // A code that many rows share is that of a group or a tariff.
  const isShared = (index: number) => uniq(table.cells(index)).length * 3 < table.cells(index).length;
  meanings.drop(['code', 'number'], (index, heading) => isShared(index) || mentions(heading, 'tax'));
  const counting = meanings.of('code', 'article').filter((one) => !table.chosen.has(one) && countsRows(table, one));
  if (counting.length > 0) meanings.drop(['code', 'article', 'number'], (index) => countsRows(table, index));
  if (meanings.of('number').length === 0) meanings.setAll(counting.slice(0, 1), 'number');
  // One column has the code: "Code", or else "Article" beside a name, or else "No."
  const has = (meaning: Meaning) => meanings.of(meaning).length > 0;
  meanings.drop(['number'], () => has('code') || (has('name') && has('article')));
  meanings.drop(['article'], () => has('code') && has('name'));
}

/** Money is no unit. Without a heading for it, a column of units is known by its cells. */
function decideUnit(table: PriceTable, meanings: Meanings): void {
  const isMoney = (text: string) => /\p{Sc}|^\d+[.,]\d\d$/u.test(text);
  meanings.drop(['unit'], (index) => table.hasMostly(index, isMoney));
  if (meanings.of('unit', 'content').length > 0 || table.constants['unit']) return;
  const isUnit = (text: string) =>
    text.length <= 20 && (means(text, 'piece') || isContainer(text) || !!amountIn(text, roughly));
  const isFree = (index: number) =>
    (meanings.get(index) ?? 'priceUnit') === 'priceUnit' &&
    !table.chosen.has(index) &&
    !table.columns.name?.includes(index);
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
  meanings.dropWorse(listPrices, (index) => !table.isFilled(index));
  const [gross] = meanings.of('grossPrice');
  meanings.dropWorse(listPrices, (_, heading) => includesTax(heading));
  meanings.dropWorse(['unitPrice', 'price', 'grossPrice'], () => true);
  meanings.dropWorse(['unitPrice', 'price'], (index, text) => meanings.get(index) === 'price' && pricedPer.test(text));
  const [price] = meanings.of('price');
  const [ofUnit] = meanings.of('unitPrice');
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
