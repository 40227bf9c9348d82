// Some groups keep a row for each member, and a column for each action or product. The person who imports such a table
// can have it "turned", which swaps its rows and columns.
import { range } from 'es-toolkit';
import { isFilled, textIn, type Rows } from '../cell';
import type { ListChoices } from '../choices';
import type { PastActionsKnown, Table } from './meanings';
import { getNameLists } from './name-lists';

/** A row becomes a column, and the last column that can be named is ZZ. */
const mostRows = 700;

/** Asks whether to turn a table whose first column names members. An import by a program only gets a note. */
export function offerToTurn(table: Table, known: PastActionsKnown, figureColumnCount: number): void {
  const { isMember } = getNameLists(known);
  const namesMembers = table.cells(0).filter((cell) => isMember(textIn(cell))).length > 1;
  // This is offered only for the first table of the main sheet. Tables in other sheets have a `prefix`.
  if (!namesMembers || table.prefix || table.heading.row !== table.above.length + 1) return;
  if (table.report.isUnattended) table.report.note('ACTIONS_IN_COLUMNS');
  else if (figureColumnCount > 1) table.report.ask('TURNED', ['YES', 'NO']);
}

/** The rows of a title stay on top. */
export function turnOnRequest(rows: Rows, { answers = [] }: ListChoices): Rows {
  if (!answers.some(({ question, answer }) => question === 'TURNED' && answer === 'YES')) return rows;
  const start = rows.findIndex((cells) => cells.filter(isFilled).length > 1);
  const table = rows.slice(start).filter((cells) => cells.some(isFilled));
  if (start < 0 || table.length > mostRows) return rows;
  const width = Math.max(...table.map(({ length }) => length));
  return [...rows.slice(0, start), ...range(width).map((index) => table.map((cells) => cells[index] ?? ''))];
}
