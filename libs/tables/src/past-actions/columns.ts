// Decides what each column in an imported list of past actions means. A member's name outweighs any other meaning of a
// heading.
// - `member` has one participant's name in each row, and `sharedBy` has all their names in one cell.
// - `share` is one member's own column. Any column with unclear figures gets it too, and is asked about later.
// - `alone` and `priceAlone` are the amount and the unit price without the group, as in a shop.
// - `costs` is freight, and `end` is the reading of a meter or a clock after a use.
// `table.proposed` has the meanings that were only guessed from a part of a heading.
import { omit, range, round } from 'es-toolkit';
import { textIn } from '../cell';
import { writtenDay } from '../day';
import { writtenFigure } from '../figure';
import type { Columns } from '../headings';
import { announcesPercentages } from '../percent-headings';
import { estimateFigure } from '../price-list/figures';
import { mentions, pricedPer } from '../price-list/words';
import { isMeasure } from './figures';
import { findFurtherMeanings } from './further-columns';
import { meanings, type Meaning, type PastActionsKnown, type Table } from './meanings';
import { headingSplitter } from './member-headings';
import { isTick } from './ticks';
import { offerToTurn } from './turned';
import { findUnit, isPerUnit } from './units';
import { isUnit } from '../units';

/** Corrects a meaning by the unit in its heading: "Cost/kg" is a price, and "Total kg" is a quantity. */
function refine(meaning: Meaning, heading: string): Meaning {
  if (!findUnit(heading)) return meaning;
  if (!pricedPer.test(heading)) return ['total', 'amount', 'costs'].includes(meaning) ? 'quantity' : meaning;
  if (meaning === 'alone') return 'priceAlone';
  if (['costs', 'saved', 'tax'].includes(meaning)) return 'share';
  return meaning === 'amount' || meaning === 'quantity' ? 'price' : meaning;
}

/** Without quantities, a "Price" or "Shop price" in a member's row is for all its goods. */
function withoutUnitPrices(table: Table, columns: Columns<Meaning>): Columns<Meaning> {
  const hasUnitPrice = [columns.price, columns.priceAlone].some((indexes) =>
    indexes?.some((index) => isPerUnit(table.headingOf(index))),
  );
  const hasPriceAndAmount = columns.price && (columns.amount ?? columns.total);
  const mayHaveQuantity = columns.quantity ?? columns.end ?? columns.share;
  if (!columns.member || mayHaveQuantity || hasUnitPrice || hasPriceAndAmount) return columns;
  return { amount: columns.price, alone: columns.priceAlone, ...omit(columns, ['price', 'priceAlone']) };
}

/** A month counts only without a date, and a saving only without a comparison. */
function withoutSpares({ month, ...columns }: Columns<Meaning>): Columns<Meaning> {
  const isCompared = columns.alone ?? columns.priceAlone;
  return { ...columns, date: columns.date ?? month, saved: isCompared ? undefined : columns.saved };
}

const hasOnlyWordsOrDays = (table: Table, index: number): boolean =>
  table.isFilled(index) &&
  table
    .cells(index)
    .every((cell) => !/\p{N}/u.test(`${cell}`) || (/[-/\p{L}]/u.test(`${cell}`) && writtenDay(`${cell}`)));

function isFigure(text: string, currency: string): boolean {
  const words = writtenFigure(text)?.words;
  return words === '' || (words !== undefined && isMeasure(words, currency));
}

const hasFigures = (table: Table, index: number, currency: string): boolean =>
  table.cells(index).some((cell) => isFigure(textIn(cell), currency));

interface Layout {
  readonly table: Table;
  readonly currency: string;
  /** Whether some heading is a member's name. */
  readonly hasMemberHeadings: boolean;
  /** Whether a column names all participants in one cell, as apps do. */
  readonly hasNameLists: boolean;
}

/** Matches 7 and 0.19 below "VAT 7/19 %". Other figures below such a heading can be amounts. */
function repeatsRatesOfHeading(table: Table, index: number): boolean {
  const heading = table.headingOf(index);
  const percents = (heading.match(/\d+(?:[.,]\d+)?/g) ?? []).map(estimateFigure);
  const rates = new Set([0, ...percents, ...percents.map((percent) => round(percent / 100, 6))]);
  return heading.includes('%') && table.cells(index).every((cell) => rates.has(estimateFigure(cell)));
}

/** Corrects the meaning of a known heading by the cells below it. Undefined if the column is not to be read. */
function correctByCells(meaning: Meaning, index: number, layout: Layout): Meaning | undefined {
  const { table, currency, hasMemberHeadings, hasNameLists } = layout;
  const hasPercentages = () =>
    announcesPercentages(table.headingOf(index)) || table.cells(index).join('').includes('%');
  if (meaning === 'tax' && (hasPercentages() || repeatsRatesOfHeading(table, index))) return 'taxRate';
  if (meaning === 'saved' && (hasPercentages() || table.headingOf(index).includes('%'))) return undefined;
  // "Savings Group" and "Member 7" may be members that are not registered under these names.
  const isGuessed = meaning !== 'date' && table.proposed[meaning]?.includes(index);
  const isSpareMemberColumn = meaning === 'member' && hasMemberHeadings;
  if ((isGuessed || isSpareMemberColumn) && hasFigures(table, index, currency)) return 'share';
  if (isSpareMemberColumn) return table.columns.title ? undefined : 'title';
  // An app's "Receipt" is a link to a photo.
  if (meaning === 'reference' && hasNameLists && table.hasMostly(index, (text) => text.includes('://')))
    return undefined;
  // "Goods" can name the goods, or be their cost.
  if (meaning === 'title' && table.hasMostly(index, (text) => isFigure(text, currency))) return 'share';
  // "Paid", "VAT" and "Delivery" can also have a yes, a no or a date.
  if (['amount', 'tax', 'costs'].includes(meaning) && hasOnlyWordsOrDays(table, index)) return undefined;
  return refine(meaning, table.headingOf(index));
}

/** Finds a column's meaning by its heading. Below an unknown one, figures or ticks may be a member's. */
function findMeaning(index: number, layout: Layout): Meaning | undefined {
  const { table, currency, hasMemberHeadings, hasNameLists } = layout;
  const meaning = ([...meanings, 'month', 'other'] as const).find((candidate) =>
    table.columns[candidate]?.includes(index),
  );
  if (meaning) return correctByCells(meaning, index, layout);
  if (isUnit(table.headingOf(index)) && !table.columns.quantity) return 'quantity';
  const namesMembersInCells = table.has('member') || table.has('memberNumber') || hasNameLists;
  const mayHaveTicks = hasMemberHeadings || !namesMembersInCells;
  const hasTicks = mayHaveTicks && table.cells(index).map(textIn).some(isTick);
  return hasTicks || hasFigures(table, index, currency) ? 'share' : undefined;
}

/**
 * Gives each column its meaning. A heading has a `role` if it says whether its column is what a member paid or its
 * share, as "Paid by Alder" does. `furtherMeanings` are those of payers, lists of names and meter readings.
 */
function assignColumns(table: Table, known: PastActionsKnown) {
  const { currency } = known;
  const readHeading = headingSplitter(table, known);
  const { length } = table.heading.cells;
  // A name can span two columns. The last member's second column then lies beyond the last heading.
  const indexes = range(readHeading(length).role ? length + 1 : length);
  const furtherMeanings = findFurtherMeanings(table, known);
  const hasNameLists = indexes.some((index) => furtherMeanings.get(index) === 'sharedBy');
  const hasMemberHeadings = indexes.some((index) => readHeading(index).isMember);
  function chooseMeaning(index: number): Meaning | undefined {
    const { role, isMember } = readHeading(index);
    if (role && (hasFigures(table, index, currency) || !table.isFilled(index))) return role;
    if (isMember) return 'share';
    return furtherMeanings.get(index) ?? findMeaning(index, { table, currency, hasMemberHeadings, hasNameLists });
  }
  const columns: Partial<Record<Meaning, number[]>> = {};
  for (const index of indexes) {
    const meaning = chooseMeaning(index);
    if (meaning) columns[meaning] = [...(columns[meaning] ?? []), index];
  }
  if (!columns.member && columns.memberNumber && !hasMemberHeadings) {
    columns.member = columns.memberNumber;
    delete columns.memberNumber;
  }
  return columns;
}

export function decide(table: Table, known: PastActionsKnown): Columns<Meaning> {
  const columns = assignColumns(table, known);
  // Beside "Product", "Description" is no title.
  const titles = columns.title?.filter(
    (index) => table.isFilled(index) && !mentions(table.headingOf(index), 'description'),
  );
  if (titles?.length) columns.title = titles;
  // Without titles, the actions may be in the columns. The person can then swap rows and columns.
  if (!columns.title && !(columns.date && columns.member)) offerToTurn(table, known, columns.share?.length ?? 0);
  return withoutSpares(withoutUnitPrices(table, columns));
}
