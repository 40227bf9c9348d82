// Decides what each column of a price list means, such as the name, the pack or the price. The headings have suggested
// meanings already. The steps in this file check them against the cells, and add, change or drop meanings.
// `table.proposed` has the columns whose headings have a known word among unknown ones. `table.chosen` has the columns
// to which a person gave a meaning. A "tier" is a lower price that applies from a quantity on.
import { wordsOf, type Columns } from '../headings';
import { mayBelongToTax, rulesOutAmounts } from '../percent-headings';
import { isContainer } from '../units';
import { Meanings } from './column-meanings';
import { holdsMostly, estimateFigure } from './figures';
import { estimateCaseSize } from './goods';
import { namesLimit } from './limits';
import { listPrices, type Meaning, type PriceListKnown, type PriceTable } from './meanings';
import { decideCode, decideNames } from './name-columns';
import { parseMeasuredAmount, parsePack } from './packs';
import { includesTax, means, mentions, namesCurrency, namesTaxCode, pricedPer } from './words';

export function decideColumns(table: PriceTable, known: PriceListKnown): Columns<Meaning> {
  const meanings = new Meanings(table);
  for (const decide of [takeProposed, decideNames, decideCode, decideUnit, decidePrices, decideTiers, keepOnePrice])
    decide(table, meanings, known);
  decideTaxCodes(table, meanings);
  // A program's import gets a column of limits only if it asks for one. The import after a preview has this answer.
  if (known.isPreview || table.report.given('LIMIT_FOR')) decideLimit(table, meanings);
  return toColumns(meanings);
}

/** Finds the tiers again after a person has chosen columns, since the person may call a tier's column just "price". */
export function decideChosenPrices(table: PriceTable): Columns<Meaning> {
  const meanings = new Meanings(table);
  decideTiers(table, meanings);
  return toColumns(meanings);
}

const toColumns = (meanings: Meanings): Columns<Meaning> =>
  Object.fromEntries([...meanings.values()].map((meaning) => [meaning, meanings.of(meaning)]));

const isStatus = (text: string): boolean => means(text, 'yes') || means(text, 'no') || means(text, 'soldOut');
const isAmount = (text: string): boolean => estimateFigure(text) >= 0;

/** For each meaning, the test that most cells of a proposed column have to pass. */
const fittingCells: Partial<Record<Meaning, (text: string) => boolean>> = {
  pack: (text) => Boolean(parsePack(text) ?? parseMeasuredAmount(text, estimateFigure)),
  tax: (text) => text.length < 20,
  priceAlone: isAmount,
  deposit: isAmount,
  discount: isAmount,
  step: isAmount,
  weight: (text) => isAmount(text) || parseMeasuredAmount(text, estimateFigure)?.unit === 'kg',
  available: (text) => isStatus(text) || /^\d+$/.test(text),
  unavailable: isStatus,
  currency: (text) => /^(?:[A-Z]{3}|\p{Sc})$/u.test(text),
};

/** Accepts proposed columns whose cells fit their meaning, if no other column has it. Then it drops unfit columns. */
function takeProposed(table: PriceTable, meanings: Meanings): void {
  for (const [meaning, fits] of Object.entries(fittingCells) as [Meaning, (text: string) => boolean][]) {
    if (meanings.of(meaning).length > 0) continue;
    for (const index of table.proposed[meaning] ?? [])
      if (!meanings.has(index) && table.hasMostly(index, fits)) meanings.set(index, meaning);
  }
  decideHeadingsWithPer(table, meanings);
  // "Weight of a crate" is not that of one unit.
  meanings.drop(
    ['weight'],
    (index, heading) => Boolean(table.proposed.weight?.includes(index)) && mentions(heading, 'case'),
  );
  const [firstAvailabilityColumn] = meanings.of('available');
  meanings.drop(['available'], (index) => index !== firstAvailabilityColumn);
  // Beside a column of counts, "Packaging" only says what the pack is made of.
  meanings.dropWorse(['pack'], (index) => !table.hasMostly(index, (text) => /[1-9]/.test(text)));
}

/**
 * Decides on headings with "per" that name no price. "Pieces per box" is the pack. "Seeds per pack" and "Per tray" lose
 * their meaning, since they say neither how large the case is nor what the price is for.
 */
function decideHeadingsWithPer(table: PriceTable, meanings: Meanings): void {
  const { pack = [], priceUnit = [] } = table.proposed;
  const takenPacks = pack.filter((index) => meanings.has(index));
  for (const index of [...takenPacks, ...meanings.of('priceUnit'), ...priceUnit]) {
    const heading = ` ${wordsOf(table.headingOf(index))}`;
    if (!pricedPer.test(heading) || mentions(heading, 'price')) continue;
    if (mentions(heading, 'case') && countsUnits(table, heading)) meanings.set(index, 'pack');
    else meanings.delete(index);
  }
}

/** Whether a heading counts the units of a case. "Bottles per crate" does, unless the crate itself is the unit. */
function countsUnits(table: PriceTable, heading: string): boolean {
  const countedWord = heading.slice(0, heading.search(pricedPer)).trim().replace(/s$/, '');
  const isUnit =
    countedWord !== '' && table.hasMostly('unit', (text) => wordsOf(text).split(' ').includes(countedWord));
  const isInCase = isContainer(countedWord) && !table.hasMostly('unit', (text) => means(text, 'case'));
  return mentions(heading, 'piece') || mentions(heading, 'count') || isUnit || isInCase;
}

/** Takes a column such as "VAT code" for the tax, if its short keys differ and nothing else shows the rates. */
function decideTaxCodes(table: PriceTable, meanings: Meanings): void {
  const hasBothPrices = meanings.of('grossPrice').length > 0 && meanings.of('price', 'unitPrice').length > 0;
  if (meanings.of('tax').length > 0 || hasBothPrices) return;
  const column = [...table.heading.cells.keys()].find((index) => namesTaxCode(table.headingOf(index)));
  if (column === undefined || table.chosen.has(column)) return;
  const hasKeys = table.hasMostly(column, (text) => /^(?:\d\d?|\p{L}\w{0,7})$/u.test(text));
  if (hasKeys && new Set(table.cells(column)).size > 1) meanings.set(column, 'tax');
}

/** Finds an unused column with limits, such as "Max", or "Stock" beside "Available" with yes and no. */
function decideLimit(table: PriceTable, meanings: Meanings): void {
  const isFree = (index: number) => !meanings.has(index) && !table.chosen.has(index) && table.isFilled(index);
  const column = [...table.heading.cells.keys()].find((index) => isFree(index) && namesLimit(table.headingOf(index)));
  if (column !== undefined) meanings.set(column, 'limit');
}

/** Drops a column of units that contains money. If no column gives the unit, it looks for cells that are units. */
function decideUnit(table: PriceTable, meanings: Meanings): void {
  const isMoney = (text: string) => /\p{Sc}|^\d+[.,]\d\d$/u.test(text);
  meanings.drop(['unit'], (index) => table.hasMostly(index, isMoney));
  const hasProgramsUnit = table.report.isUnattended && table.constants['unit'];
  if (meanings.of('unit', 'content').length > 0 || hasProgramsUnit) return;
  const isUnit = (text: string) =>
    text.length <= 20 &&
    (means(text, 'piece') || isContainer(text) || parseMeasuredAmount(text, estimateFigure) !== undefined);
  const isFree = (index: number) => {
    const hasOtherMeaning = meanings.has(index) && meanings.get(index) !== 'priceUnit';
    const isHeadedAsName = table.columns.name?.includes(index);
    return !hasOtherMeaning && !isHeadedAsName && !table.chosen.has(index);
  };
  const unitColumn = [...table.heading.cells.keys()].find((index) => isFree(index) && table.hasMostly(index, isUnit));
  if (unitColumn === undefined) return;
  // Beside a pack or a case, the column "Price unit" keeps its meaning.
  const staysPriceUnit = meanings.has(unitColumn) && meanings.of('pack', 'caseName').length > 0;
  if (!staysPriceUnit) meanings.set(unitColumn, 'unit');
}

/** A column with one of these meanings keeps it, even if its heading has the word "price". */
const neverPrices: readonly (Meaning | undefined)[] = ['other', 'from', 'deposit', 'discount', 'currency'];

/** These meanings are more specific than "price", so a heading that only says "price" does not replace them. */
const specificPrices: readonly (Meaning | undefined)[] = [
  'unitPrice',
  'casePrice',
  'grossPrice',
  'tierPrice',
  'priceAlone',
];

/** Decides which kind of price a column has, for each heading that names a price, such as "Case price incl. VAT". */
function decidePrices(table: PriceTable, meanings: Meanings, { currency }: PriceListKnown): void {
  const withPercentSign: number[] = [];
  for (const index of table.heading.cells.keys()) {
    const heading = table.headingOf(index);
    const meaning = meanings.get(index);
    const isPrice = mentions(heading, 'price') || meanings.of(...listPrices).includes(index);
    if (!isPrice || table.chosen.has(index) || neverPrices.includes(meaning)) continue;
    // "Price unit" can have "kg" or 100, and "Price/unit" has prices.
    const hasPrices = table.hasMostly(index, (text) => /\d/.test(text) && !/^10*( ?\p{L}+)?$/u.test(text));
    if (meaning === 'priceUnit' && !hasPrices) continue;
    const byHeading = classifyPriceHeading(heading);
    const hasOnlyWords = table.isFilled(index) && !table.cells(index).some((cell) => /\d/.test(`${cell}`));
    const hasMoreSpecificMeaning = byHeading === 'price' && specificPrices.includes(meaning);
    if (rulesOutAmounts(heading)) withPercentSign.push(index);
    if (hasOnlyWords || rulesOutAmounts(heading)) meanings.set(index, 'other');
    else if (!hasMoreSpecificMeaning) meanings.set(index, byHeading);
  }
  if (table.report.isUnattended) takeOnlyPrice(table, meanings, withPercentSign, currency);
}

/**
 * A price list has prices. So if "Price (€, % off applied)" is its only such column, and the heading or the cells name a
 * currency, a program gets the figures as prices, with a remark. The same goes for "Price incl. VAT %". A person
 * is asked to choose the column instead.
 */
function takeOnlyPrice(table: PriceTable, meanings: Meanings, columns: readonly number[], currency: string): void {
  const [index] = columns;
  if (index === undefined || columns.length > 1 || meanings.of(...listPrices).length > 0) return;
  const heading = table.headingOf(index);
  const hasCurrency = (text: string) => /\p{Sc}/u.test(text) || text.includes(currency);
  const isMoney = namesCurrency(heading, currency) || table.hasMostly(index, hasCurrency) || mayBelongToTax(heading);
  const hasPercentageOrChange = table.cells(index).some((cell) => /%|^\D*[+-]\D*\d/.test(`${cell}`));
  if (isMoney && !hasPercentageOrChange) meanings.set(index, classifyPriceHeading(heading));
}

function classifyPriceHeading(heading: string): Meaning {
  if (mentions(heading, 'shop')) return 'priceAlone';
  if (mentions(heading, 'case')) return 'casePrice';
  if (mentions(heading, 'piece')) return 'unitPrice';
  return includesTax(heading) ? 'grossPrice' : 'price';
}

/** The quantity from which a price applies, as in "Price from 12" and "12+". */
export const findTierQuantity = (heading: string): string | undefined =>
  /(\d+) ?\+/.exec(heading)?.[1] ?? /\b(?:from|partir de|des|desde|ab|vanaf) (\d+)\b/.exec(wordsOf(heading))?.[1];

/** Marks the columns of tiers. A tier has its quantity in its heading, or in the column before it ("from"). */
function decideTiers(table: PriceTable, meanings: Meanings): void {
  const firstPriceColumn = Math.min(...meanings.of(...listPrices));
  const readQuantity = (index: number) => Number(findTierQuantity(table.headingOf(index)));
  const hasOtherPrice = meanings.of(...listPrices).some((index) => !readQuantity(index));
  const isTier = (index: number) => {
    if (readQuantity(index) > 1) return hasOtherPrice || index !== firstPriceColumn;
    return meanings.get(index - 1) === 'from' && index !== firstPriceColumn;
  };
  const candidates = meanings.of('from', ...listPrices).filter((index) => !keepsChoice(table, meanings, index));
  meanings.setAll(candidates.filter(isTier), 'tierPrice');
  const isNeeded = (index: number) => meanings.get(index + 1) === 'tierPrice' && !readQuantity(index + 1);
  for (const index of meanings.of('from'))
    if (!table.chosen.has(index) && !isNeeded(index)) meanings.set(index, 'other');
}

/** A chosen column keeps its meaning, unless another column is to be the same price. One of them may then be a tier. */
function keepsChoice({ chosen, report }: PriceTable, meanings: Meanings, index: number): boolean {
  const meaning = meanings.get(index) ?? 'other';
  const rivals =
    meaning === 'price' || meaning === 'unitPrice' ? meanings.of('price', 'unitPrice') : meanings.of(meaning);
  const hasRival = rivals.some((rival) => rival !== index && (chosen.has(rival) || report.isUnattended));
  return chosen.has(index) && (meaning === 'from' || !hasRival);
}

/**
 * Marks the column "Price" as the price of the case, if it is about the unit price times the pack in most rows. An
 * example is 24.00 beside a unit price of 2.00 and a pack of 12.
 */
function decideCasePrice(table: PriceTable, meanings: Meanings): void {
  const columns = meanings.of('price', 'unitPrice');
  if (meanings.of('casePrice').length > 0) return;
  for (const priceColumn of meanings.of('price')) {
    // Of two plain headings, such as "Price" and "Cost", either can be the price of a unit.
    const [unitPriceColumn] =
      columns.length === 2 ? columns.filter((index) => index !== priceColumn) : meanings.of('unitPrice');
    const isOfCase = holdsMostly(table, (line) => {
      const ratio = estimateFigure(line.cell(priceColumn)) / estimateFigure(line.cell(unitPriceColumn));
      const isComparable = ratio > 0 && estimateCaseSize(line) > 1;
      return isComparable ? Math.abs(ratio / estimateCaseSize(line) - 1) < 0.1 : undefined;
    });
    if (isOfCase && unitPriceColumn !== undefined)
      meanings.set(priceColumn, 'casePrice').set(unitPriceColumn, 'unitPrice');
  }
}

/**
 * Narrows down the columns that can be the list price. It prefers a column that a person chose, and otherwise a filled
 * column without tax. The person is asked later if several candidates remain.
 */
function keepOnePrice(table: PriceTable, meanings: Meanings): void {
  meanings.dropWorse(listPrices, (index) => !table.isFilled(index));
  const [grossColumn] = meanings.of('grossPrice');
  meanings.dropWorse(listPrices, (_, heading) => includesTax(heading));
  // Every column counts as worse here, so the others are dropped only if a person chose one of these prices.
  meanings.dropWorse(['unitPrice', 'price', 'grossPrice'], () => true);
  // Beside another price, "Price per kg" is only for comparison.
  const isForComparison = (index: number, heading: string) =>
    meanings.get(index) === 'price' && pricedPer.test(heading);
  meanings.dropWorse(['unitPrice', 'price'], isForComparison);
  decideCasePrice(table, meanings);
  const netColumns = meanings.of('unitPrice', 'price');
  if (netColumns.length > 1) meanings.setAll(netColumns, 'price');
  // Without a column for the rate of tax, the price with tax is kept, since the rate follows from the two prices.
  if (grossColumn !== undefined && netColumns.length > 0 && meanings.of('tax').length === 0)
    meanings.set(grossColumn, 'grossPrice');
}
