// Decides what the columns of an imported opening list mean. An opening list has the debts with which a book begins.
// The main task is to find the column with the unpaid amounts, which gets the meaning `balance`. If the result gives
// `balance` more than one column, the person is asked to pick one.
// The headings have been read before, with these results:
// - `table.columns` has the indexes of the columns for each meaning.
// - `table.proposed` has, for each meaning, the columns whose heading only hints at it.
// - `table.chosen` has the columns whose meaning the person has chosen.
import { difference, mapValues, omit, pickBy, range, uniq } from 'es-toolkit';
import { readListHeadings } from '@jointly/languages';
import { wordsOf, writtenDay, writtenFigure, type Columns, type ListTable } from '@jointly/tables';

export const amountColumns = ['balance', 'amount', 'paid', 'receivable', 'payable'] as const;
export const meanings = ['name', 'memberNumber', ...amountColumns, 'side', 'currency', 'due', 'document'] as const;
export type Meaning = (typeof meanings)[number];
type Table = ListTable<Meaning>;

const isFigure = (text: string): boolean => writtenFigure(text) !== undefined && !writtenDay(text);

/** Matches an amount with two decimals, such as "ETB 1,200.50", but no date such as "1.12.26". */
function hasDecimals(text: string): boolean {
  const endsInTwoDecimals = /^\D*[\d ',.]+[.,]\d\d\D*$/.test(text);
  return endsInTwoDecimals && !dottedDatePattern.test(text);
}

const dottedDatePattern = /\d\.\d\d?\.\d/;

/** Whether the column's meaning is certain: either the person chose it, or it does not rest on a mere hint. */
const isSure = ({ proposed, chosen }: Table, column: number): boolean =>
  chosen.has(column) || !Object.values(proposed).some((columns) => columns?.includes(column));

/** Gives "Paid amount" and "Total received" the meaning `paid`, and "Amount not paid" the meaning `balance`. */
function withPaidColumns(table: Table): Columns<Meaning> {
  const knownHeadings = readListHeadings('opening');
  const mentions = (column: number, ...wanted: string[]) =>
    knownHeadings.some(
      ({ meaning, text }) =>
        wanted.includes(meaning) && ` ${wordsOf(table.headingOf(column))} `.includes(` ${wordsOf(text)} `),
    );
  const withFigures = listSearchedColumns(table).filter(
    (column) => !table.chosen.has(column) && table.hasMostly(column, isFigure),
  );
  const paid = withFigures.filter(
    (column) =>
      mentions(column, 'paid') &&
      !mentions(column, 'balance', 'receivable', 'due', 'other') &&
      !table.columns.document?.includes(column),
  );
  const balance = withFigures.filter((column) => table.columns.amount?.includes(column) && mentions(column, 'balance'));
  const others = mapValues(table.columns, (columns = []) => difference(columns, [...paid, ...balance]));
  const columns = {
    ...others,
    paid: [...(others.paid ?? []), ...paid],
    balance: [...(others.balance ?? []), ...balance],
  };
  return pickBy(columns, (indexes) => Boolean(indexes?.length));
}

/** Returns the indexes of the columns for each meaning, after looking at what their cells contain. */
export function decide(table: Table): Columns<Meaning> {
  table.use(withPaidColumns(table));
  const { due = [], ...otherColumns } = table.columns;
  // A column "Due" can have amounts instead of days.
  const dueAmountColumns = due.filter((column) => table.hasMostly(column, hasDecimals));
  const dueDayColumns = difference(due, dueAmountColumns).filter(
    (column) => isSure(table, column) || !table.hasMostly(column, isFigure),
  );
  const columns = { ...otherColumns, due: dueDayColumns };
  const balance = findOpenAmounts(table, dueAmountColumns);
  if (balance.length === 0) return columns;
  // With a column of unpaid amounts, the billed and the paid amounts serve only as a check. The check needs both of
  // these columns, so one of them alone is dropped.
  // "Amount due" can be before or after the payments, so those stay for a question.
  const mayBeBilled = balance.some((column) =>
    /\b(?:due?|owed|to pay|to be paid|zu zahlen|adeudado)\b/.test(wordsOf(table.headingOf(column))),
  );
  if (columns.paid && (columns.amount || mayBeBilled)) return { ...columns, balance };
  return { ...omit(columns, ['amount', 'paid']), balance };
}

/** Finds the columns that may have the unpaid amounts. Returns none if those are calculated from other columns. */
function findOpenAmounts(table: Table, dueAmountColumns: readonly number[]): number[] {
  const { columns, proposed, chosen } = table;
  const { balance = [], amount = [], paid } = columns;
  const hintedColumns = (proposed.balance ?? []).filter(
    (column) => !chosen.has(column) && table.hasMostly(column, isFigure),
  );
  const candidates = uniq([...balance, ...hintedColumns, ...dueAmountColumns]);
  const isCalculatedFromPaid = candidates.length === 0 && Boolean(paid);
  if (isCalculatedFromPaid) return [];
  const columnsToUse = candidates.length > 0 ? candidates : amount;
  // Beside billed amounts alone, a column with an unknown heading may have what is left of them.
  const mayHaveRest =
    candidates.length === 0 && amount.some((column) => !chosen.has(column)) && findUnexplainedAmounts(table).length > 0;
  if (!mayHaveRest && columnsToUse.every((column) => isSure(table, column))) return candidates;
  // The meaning is only a guess, so every other column of amounts is offered too.
  // Without a column of paid amounts, the column that seems to have the billed amounts may have the unpaid ones.
  const billedColumns = paid ? [] : amount;
  return uniq([...candidates, ...billedColumns, ...findUnexplainedAmounts(table)]);
}

const mostColumnsSearched = 60;

const listSearchedColumns = ({ heading }: Table): number[] =>
  range(Math.min(mostColumnsSearched, heading.cells.length));

/** Matches an amount without decimals, but no year and no telephone number. */
const isWholeAmount = (text: string): boolean => isFigure(text) && !/^(?:\+|0\d|20[1-4]\d$)|\d{8}/.test(text);

/** The columns that have amounts, but no meaning so far. */
function findUnexplainedAmounts(table: Table): number[] {
  const { columns, chosen } = table;
  const explainedColumns = [...Object.values(columns).flatMap((indexes = []) => indexes), ...chosen.keys()];
  // Whole numbers before the names count the rows.
  const hasAmounts = (column: number) =>
    table.hasMostly(column, hasDecimals) ||
    (column > (columns.name?.[0] ?? 0) && table.hasMostly(column, isWholeAmount));
  return difference(listSearchedColumns(table), explainedColumns).filter(hasAmounts);
}
