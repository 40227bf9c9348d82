// Settles what the members' cells contain: quantities, shares in money, or what each member paid.
import { compact, groupBy, memoize, once } from 'es-toolkit';
import { writtenFigure } from '../figure';
import { isTotalWord } from '../list/totals';
import { namesOtherCurrency } from '../units';
import { addUp, isAbout, isMeasure, isOwnCurrency, isZero } from './figures';
import type { Figures, Line, PastActionsKnown, Table } from './meanings';
import { forSheet } from './subjects';
import { findUnit } from './units';
import type { MemberColumn } from './unknown-columns';

type Content = 'quantity' | 'amount';

/** A bare "Total" may add up quantities. "Total cost", a currency or another column of quantities rules that out. */
function hasMoneyTotal(table: Table, currency: string): boolean {
  const heading = table.headingFor('total');
  const hasCurrency = (text: string) => isOwnCurrency(writtenFigure(text)?.words ?? '', currency);
  return (
    !isTotalWord(heading) || /\p{Sc}/u.test(heading) || table.has('quantity') || table.hasMostly('total', hasCurrency)
  );
}

/**
 * Returns what the members' cells of a row contain, if their sum proves it. Beside a price of 2 and a cost of 60, the
 * cells 10 and 20 are quantities. Beside only a cost of 30, they are amounts.
 */
function proveContent(values: readonly string[], figures: Figures, hasUnit: boolean, decimals: number) {
  const { quantity, price, priceAlone, amount, total } = figures;
  const sum = addUp(values);
  if (quantity && sum.eq(quantity)) return 'quantity';
  const cost = amount ?? total;
  if (price && cost && isAbout(sum.times(price), cost, decimals, values.length)) return 'quantity';
  const mayHaveQuantities = hasUnit || price || priceAlone;
  if (!amount || mayHaveQuantities) return undefined;
  // If the row has tax, the members' amounts may include it, and so add up to the total.
  const totalWithTax = (figures.tax ?? figures.taxRate) && total;
  const isSum = (figure: string) => isAbout(sum, figure, decimals, values.length);
  return compact([amount, totalWithTax]).some(isSum) ? 'amount' : undefined;
}

/** Whether nearly each row has a figure for only one member. That may be the one who paid for all. */
function hasSingleFigures(table: Table, indexes: readonly number[]): boolean {
  const counts = table.lines.map((line) => (line.isTotal ? 0 : indexes.filter((at) => !isZero(line.text(at))).length));
  const singles = counts.filter((count) => count === 1).length;
  return indexes.length > 1 && singles > 1 && singles >= compact(counts).length * 0.8;
}

/** Finds the members with two columns. Returns whether each such column is its member's first or second. */
export function findPairs(columns: readonly MemberColumn[]): Map<number, string> {
  const byMember = Object.values(groupBy(columns, ({ owner, index }) => owner?.memberId ?? `#${index}`));
  const pairs = byMember.filter(({ length }) => length === 2);
  return new Map(pairs.flatMap((pair) => pair.map(({ index }, position) => [index, position ? 'SECOND' : 'FIRST'])));
}

/** One of a member's two columns may have its quantity, and the other its amount. */
export function askAboutPair(line: Line, index: number, position?: string): Content | undefined {
  if (!position || !line.table.report.mayAsk(`CELLS:${position}`)) return undefined;
  return line.ask(`CELLS:${position}`, ['QUANTITIES', 'AMOUNTS'], index) === 'AMOUNTS' ? 'amount' : 'quantity';
}

/**
 * Returns the tests for a table whose members' columns have these indexes:
 * - `isTotalMoney`: whether the column "Total" is surely a cost, and no sum of quantities.
 * - `contentOfWords`: what a cell contains by its own words, as in "5 kg". Undefined if they don't say.
 * - `contentOfRow`: what the other cells contain, by the row's sum or else by the person's answer.
 * - `areOutlays`: whether a row's only figure is what that member paid for all, and not its own share.
 */
export function contentFinder(table: Table, known: PastActionsKnown, indexes: readonly number[]) {
  const { currency, decimals, isPreview } = known;
  const hasUnits = once(() => table.has('unit') || findUnit(table.headingFor('price')));
  const isTotalMoney = hasMoneyTotal(table, currency);

  /** Quantities are proposed for a list with units. A row whose cells add up to its cost gets a question of its own. */
  function askForContent(line: Line, values: readonly string[], { amount, total, price, costs }: Figures): Content {
    const cost = amount ?? (price ? undefined : total);
    const sums = cost ? [addUp([cost]), addUp([cost, costs])] : [];
    const addsUpToCost = sums.some((sum) => isAbout(addUp(values), sum, decimals, values.length));
    const proposed = isPreview && hasUnits() && !addsUpToCost ? 'QUANTITIES' : undefined;
    const code = addsUpToCost ? 'CELLS:SUM' : 'CELLS';
    return line.ask(forSheet(code, table), ['QUANTITIES', 'AMOUNTS'], 'title', proposed) === 'AMOUNTS'
      ? 'amount'
      : 'quantity';
  }
  const contentOfWords = memoize((words: string): Content | undefined => {
    if (words === '%') return 'quantity';
    if (!isMeasure(words, currency)) return undefined;
    return isOwnCurrency(words, currency) || namesOtherCurrency(words, currency) ? 'amount' : 'quantity';
  });

  function contentOfRow(line: Line, values: readonly string[], figures: Figures, hasUnit: boolean): Content {
    const proof = isTotalMoney ? { amount: figures.total, ...figures } : figures;
    return proveContent(values, proof, hasUnit, decimals) ?? askForContent(line, values, figures);
  }
  const areOutlays = once(
    () =>
      hasSingleFigures(table, indexes) &&
      table.report.askPerson(forSheet('SINGLE_FIGURES', table), ['SHARE', 'PAID'], {}) === 'PAID',
  );
  return { isTotalMoney, contentOfWords, contentOfRow, areOutlays };
}
