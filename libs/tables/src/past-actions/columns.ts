// Settles the columns of a list of past actions. A member's name outweighs any other meaning of a heading.
import { range } from 'es-toolkit';
import { textIn } from '../cell';
import { writtenFigure } from '../figure';
import type { Columns } from '../headings';
import { pricedPer } from '../price-list/words';
import { findUnit, isMeasure } from './figures';
import { meanings, type Meaning, type PastActionsKnown, type Table } from './meanings';
import { nameFinder } from './names';

/** Returns the function that splits a heading such as "Alder (kg)" into a name, and a unit or a currency. */
export function headingSplitter(table: Table, { members, currency }: PastActionsKnown) {
  const findMembers = nameFinder(members);
  return (index: number) => {
    const heading = textIn(table.heading.cells[index]).slice(0, 250);
    const [, start = '', end = ''] = /^(.+?)[ ,([]+([\p{L}\p{Sc}]+)[)\]]?$/u.exec(heading) ?? [];
    // One capital letter is an initial, as in "Almaz G".
    const mayBeMeasure = /\p{Sc}/u.test(end) || (findMembers(heading).length === 0 && !/ \p{Lu}$/u.test(heading));
    const [name, measure] = mayBeMeasure && isMeasure(end, currency) ? [start, end] : [heading, ''];
    return { name, measure, isMember: findMembers(name).length > 0 };
  };
}

/** Corrects a meaning by the unit in its heading: "Cost/kg" is a price, and "Total kg" is a quantity. */
function refine(meaning: Meaning, heading: string): Meaning {
  if (!findUnit(heading)) return meaning;
  if (!pricedPer.test(heading)) return meaning === 'total' || meaning === 'amount' ? 'quantity' : meaning;
  if (meaning === 'alone') return 'priceAlone';
  if (meaning === 'costs') return 'share';
  return meaning === 'amount' || meaning === 'quantity' ? 'price' : meaning;
}

export function decide(table: Table, known: PastActionsKnown): Columns<Meaning> {
  const split = headingSplitter(table, known);
  const indexes = range(table.heading.cells.length);
  const namedColumns = new Set(indexes.filter((index) => split(index).isMember));
  const isFigure = (text: string) => {
    const words = writtenFigure(text)?.words;
    return words === '' || (words !== undefined && isMeasure(words, known.currency));
  };
  const hasFigures = (index: number) => table.cells(index).some((cell) => isFigure(textIn(cell)));
  const findMeaning = (index: number): Meaning | undefined => {
    if (namedColumns.has(index)) return 'share';
    const meaning = [...meanings, 'other' as const].find((candidate) => table.columns[candidate]?.includes(index));
    if (!meaning) return hasFigures(index) ? 'share' : undefined;
    // "Savings Group" and "Member 7" may be members that are not registered under these names.
    const isDoubtful = table.proposed[meaning]?.includes(index) || (meaning === 'member' && namedColumns.size > 0);
    if (isDoubtful && meaning !== 'date' && hasFigures(index)) return 'share';
    // "Goods" can name the goods, or be their cost.
    if (meaning === 'title' && table.hasMostly(index, isFigure)) return 'share';
    // "Paid" can also say yes or no.
    if (meaning === 'amount' && table.isFilled(index) && !/\p{N}/u.test(table.cells(index).join(''))) return undefined;
    if (meaning === 'member' && namedColumns.size > 0) return table.columns.title ? undefined : 'title';
    return refine(meaning, table.headingOf(index));
  };
  const columns: Partial<Record<Meaning, number[]>> = {};
  for (const index of indexes) {
    const meaning = findMeaning(index);
    if (meaning) columns[meaning] = [...(columns[meaning] ?? []), index];
  }
  return columns;
}
