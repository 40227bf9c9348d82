// Finds the columns whose headings count only together with their cells: payers, lists of names and meter readings.
// - `member` names one participant, and `sharedBy` names all in one cell. `share` is one member's own column.
// - `splitAmounts` lists the shares, as in "60;30". `payerWeight` says how many shares the payer bears.
// - `appData` are an app's internal columns, such as "Timestamp". They get the meaning `other`, and are not read.
// `table.headed` has the columns whose whole heading is known, and `table.proposed` those with only a known word.
// Likewise, `means` compares a whole heading with a word in all languages, and `mentions` looks for the word in it.
import { difference, intersection } from 'es-toolkit';
import { textIn } from '../cell';
import { writtenDay } from '../day';
import { writtenFigure } from '../figure';
import type { UnusedColumn } from '../list/kind';
import { pricedPer } from '../price-list/words';
import { namesOtherCurrency } from '../units';
import { adjustments, figureMeanings, type Meaning, type PastActionsKnown, type Table } from './meanings';
import { headingSplitter, isIgnoredParticipant } from './member-headings';
import { getNameLists } from './name-lists';
import { findUnit, isPerUnit, isSameUnit, toHours } from './units';
import { means, mentions } from './words';

type Found = Partial<Record<Meaning, number | undefined>>;

/** Finds the columns of the payer and the participants. A heading such as "For" counts only above people's names. */
function findPeople(
  table: Table,
  known: PastActionsKnown,
  indexes: readonly number[],
  hasMemberColumns: boolean,
): Found {
  const { namesMembers, split } = getNameLists(known);
  const find = (word: Meaning, test: (text: string) => boolean) =>
    indexes.find((index) => means(table.headingOf(index), word) && table.hasMostly(index, test));
  const payer = find('payer', (text) => /\p{L}/u.test(text));
  const payers = new Set(table.cells(payer).map(textIn));
  const member = (table.columns.member ?? table.columns.memberNumber)?.find((index) => index !== payer);
  const namesPayer = (text: string) => split(text).some((name) => payers.has(name));
  const namesPeople = (text: string) => [text, text.replaceAll(/\d/g, '')].some(namesMembers) || namesPayer(text);
  if (!hasMemberColumns && member === undefined) {
    const sharedBy = indexes.find(
      (index) => means(table.headingOf(index), 'sharedBy') && table.cells(index).map(textIn).some(namesPeople),
    );
    return { payer, sharedBy, member: find('member', namesMembers) };
  }
  // "Paid by" can also say "cash". A payer is a member, or is named among the participants.
  const arePeople = [...payers].some(namesMembers) || table.hasMostly(member, namesPayer);
  return arePeople ? { payer } : {};
}

/**
 * Finds the columns from which a machine's use follows, such as "Start km" and "End km", or "From" and "To". Times of
 * day are read if the list has no quantity or cost, and beside stated hours, which they check.
 */
function findUse(table: Table, allIndexes: readonly number[]): Found {
  const moneyColumns = figureMeanings
    .filter((meaning) => meaning !== 'quantity')
    .flatMap((meaning) => [table.headed[meaning] ?? [], table.proposed[meaning] ?? []].flat());
  const indexes = difference(allIndexes, moneyColumns);
  const find = (word: 'start' | 'end' | 'duration', test: (text: string) => unknown) =>
    indexes.find((index) => mentions(table.headingOf(index), word) && table.hasMostly(index, test));
  function findReadings(test: (text: string) => unknown) {
    const start = find('start', test);
    const end = find('end', test);
    return start === undefined || end === undefined || start === end ? undefined : { start, end };
  }
  const hasQuantityOrCost = table.has('quantity') || table.has('amount') || table.has('total');
  const meter = findReadings((text) => writtenFigure(text)?.words === '' && !writtenDay(text));
  // "Opening balance" and "Closing balance" beside an amount are no meter.
  if (meter && (!hasQuantityOrCost || findUnit(table.headingOf(meter.end)))) return meter;
  const hasHours = isSameUnit(findUnit(table.headingFor('quantity')) ?? '', 'h');
  const hasPriceOfRow = table.columns.price && !isPerUnit(table.headingFor('price'));
  if (!hasHours && (hasQuantityOrCost || hasPriceOfRow)) return {};
  const quantity = hasQuantityOrCost ? undefined : find('duration', (text) => toHours(text) ?? findUnit(text));
  return { ...findReadings(toHours), quantity };
}

/** Returns the meanings by the columns' indexes. A column that the person was asked about keeps the answer. */
export function findFurtherMeanings(table: Table, known: PastActionsKnown): Map<number | undefined, Meaning> {
  const headings = [...table.heading.cells.keys()].map(headingSplitter(table, known));
  const indexes = headings.flatMap(({ isMember, role, answer }, index) => (isMember || role || answer ? [] : index));
  const isMemberId = (answer?: string) => answer && known.members.some(({ id }) => id.endsWith(answer));
  const hasMemberColumns = headings.some(
    ({ isMember, role, answer }) => isMember || role === 'share' || isMemberId(answer),
  );
  const people = findPeople(table, known, indexes, hasMemberColumns);
  const find = (word: Meaning) => indexes.find((index) => means(table.headingOf(index), word));
  // "Price per km" and "Rate/day" end in a unit that other lists don't have.
  const isPricePerUnit = (heading: string) => /^\p{L}+$/u.test(heading.replace(pricedPer, '')) && findUnit(heading);
  const prices = table.columns.price ? [] : intersection(table.proposed.price ?? [], indexes);
  // A second amount in the books' currency, such as "Amount in EUR", is a converted one.
  const isConverted = (index: number) =>
    mentions(table.headingOf(index), 'converted') ||
    (table.columns.amount?.[1] === index && table.headingOf(index).includes(known.currency));
  const found: Found = {
    price: prices.find((index) => isPricePerUnit(table.headingOf(index))),
    ...people,
    ...findUse(table, indexes),
    splitAmounts: find('splitAmounts'),
    payerWeight: find('payerWeight'),
    title: table.columns.title || (hasMemberColumns && table.headed.member) ? undefined : find('title'),
    converted: indexes.find((index) => table.has('currency') && isConverted(index)),
  };
  // Without a column of currencies, an exchange rate may change the amount.
  const isHarmless = (index: number) => table.has('currency') || !table.proposed.price?.includes(index);
  const appData = indexes.filter((index) => means(table.headingOf(index), 'appData') && isHarmless(index));
  return new Map<number | undefined, Meaning>([
    ...appData.map((index) => [index, 'other'] as const),
    ...Object.entries(found).map(([meaning, index]) => [index, meaning as Meaning] as const),
  ]);
}

/**
 * Lists what an unread column could mean, by the look of its cells: "5 kg", "8:30", "10 %", "USD", "60;30" or names.
 * Plain figures below a heading are asked about elsewhere, since they may be a member's.
 */
function listPossibleMeanings(
  table: Table,
  { index, content }: UnusedColumn,
  known: PastActionsKnown,
): readonly Meaning[] {
  const hasMostly = (test: (text: string) => unknown) => table.hasMostly(index, test);
  const hasPrice = table.has('price');
  if (content === 'FIGURES' && table.heading.row === 0) return figureMeanings;
  if (content === 'UNITS') return ['unit'];
  if (hasMostly((text) => text.length <= 20 && findUnit(text) && /^\d|^\S+$/.test(text)))
    return hasPrice || !table.has('amount') ? ['quantity', 'unit', ...(table.has('end') ? adjustments : [])] : [];
  if (hasMostly(toHours))
    return table.has('quantity') || table.has('amount') ? [] : ['quantity', 'start', 'end', 'lessQuantity'];
  if (hasMostly((text) => writtenFigure(text)?.words === '%')) return hasPrice ? ['discount', 'taxRate'] : ['taxRate'];
  if (hasMostly((text) => text.length <= 3) && namesOtherCurrency(table.cells(index).join(' '), known.currency))
    return ['currency'];
  if (hasMostly((text) => /^[\d.% ]+[;|/:,][\d.,;|/:% ]+$/.test(text) && !writtenDay(text)))
    return table.has('payer') || table.has('sharedBy') ? ['splitAmounts'] : [];
  const { namesMembers, isMember } = getNameLists(known);
  if (!hasMostly(namesMembers) && !means(table.headingOf(index), 'sharedBy')) return [];
  const hasMemberColumns = table.columns.share?.some((share) => isMember(table.headingOf(share)));
  return hasMemberColumns || table.has('sharedBy') ? ['payer'] : ['member', 'payer', 'sharedBy'];
}

export function couldMean(table: Table, column: UnusedColumn, known: PastActionsKnown): Meaning[] {
  if (isIgnoredParticipant(table, column.index, known)) return [];
  return listPossibleMeanings(table, column, known).filter((meaning) => !table.columns[meaning]);
}
