// Lets the person who imports a spreadsheet say how whole groups of its rows are read, such as "all rows with TRUE in
// column D are sold by the kilogram". That choice outweighs every word in the file. The preview asks the questions
// below. A program that uses the API (`isUnattended`) is never asked, but can send the same answers:
// - `GROUP_BY` names the column whose texts form the groups, such as "D", or is NONE.
// - `GROUP:D:true` has the choice for one group.
// - `ROW_IS:6` has the choice for row 6 alone.
// A layout is "known" if a list with the same headings was imported before. Its answers are remembered.
import { partition, range, union } from 'es-toolkit';
import { columnIndex, columnName } from '../choices';
import { listUsedColumns } from './columns';
import type { ListKind } from './kind';
import type { ListLine, ListTable } from './table';

type Kind<Meaning extends string> = Pick<ListKind<Meaning, unknown, unknown>, 'meanings' | 'needs' | 'groups'>;

/** A column with more different texts than this is not offered for grouping. */
const mostGroups = 12;
/** An unused column with this few texts, such as yes and no, may be there to tell rows apart. */
const mostTellingGroups = 3;
/** A later list can have more texts in a remembered column. Beyond this many, the person has to choose again. */
const mostAskedGroups = 100;
const mostColumns = 200;

const toGroupKey = (line: ListLine<string>, column: number): string => line.text(column).toLowerCase().slice(0, 60);

/** Counts the different texts of a column, and stops once there are more than `most`. */
function countGroups(table: ListTable<string>, column: number, most = mostGroups): number {
  const keys = new Set<string>();
  for (const line of [...table.lines, ...table.leftOut]) {
    if (!line.isTotal) keys.add(toGroupKey(line, column));
    if (keys.size > most) break;
  }
  return keys.size;
}

/** Lists the indexes of the columns by which the person can group the rows. */
export function listGroupColumns(table: ListTable<string>): number[] {
  const width = table.heading.cells.length || (table.lines[0]?.cells.length ?? 0);
  return range(Math.min(width, mostColumns)).filter((column) => {
    const count = countGroups(table, column);
    return count > 1 && count <= mostGroups;
  });
}

const isWordOrFlag = (text: string): boolean => /^\D+$|^[01]$/.test(text);

/** Lists the unused columns that may tell rows apart: those with a few repeated words, or with only 0 and 1. */
function listTellingColumns<Meaning extends string>(kind: Kind<Meaning>, table: ListTable<Meaning>): number[] {
  const usedColumns = listUsedColumns(kind, table);
  return listGroupColumns(table).filter((column) => {
    const count = countGroups(table, column);
    const hasFewTexts = count <= mostTellingGroups && count < table.lines.length;
    return hasFewTexts && !usedColumns.includes(column) && table.hasMostly(column, isWordOrFlag);
  });
}

/**
 * Returns the index of the column that forms the groups. The person is asked for it only if a new layout leaves
 * something unclear that an unused column may tell. An example is a price list without units, but with a column of TRUE
 * and FALSE.
 */
function chooseGroupColumn<Meaning extends string>(kind: Kind<Meaning>, table: ListTable<Meaning>) {
  const { report } = table;
  const given = report.given('GROUP_BY');
  const needsGroups = !report.isUnattended && !report.isKnownLayout && kind.groups?.isUnclear(table);
  const tellingColumns = needsGroups ? listTellingColumns(kind, table) : [];
  if (!given && tellingColumns.length === 0) return undefined;
  const givenColumns = given && /^[A-Z]{1,2}$/.test(given) ? [columnIndex(given)] : [];
  const allowedColumns = givenColumns.filter(
    (column) => countGroups(table, column, mostAskedGroups) <= mostAskedGroups,
  );
  const options = union(listGroupColumns(table), allowedColumns).map(columnName);
  const headings = union(tellingColumns, givenColumns).map((column) => table.headingOf(column) || columnName(column));
  const answer = report.ask('GROUP_BY', ['NONE', ...options], { text: headings.join(', ').slice(0, 300) });
  return answer && answer !== 'NONE' ? columnIndex(answer) : undefined;
}

/** Asks how the group of a line is read. Unless that is unclear, it proposes AS_READ: the cells decide, as usual. */
function askAboutGroup(line: ListLine<string>, column: number, options: readonly string[], isUnclear: boolean) {
  const { table } = line;
  const code = `GROUP:${columnName(column)}:${toGroupKey(line, column)}`;
  const heading = table.headingOf(column) || columnName(column);
  const values = { row: line.place, heading, text: line.text(column).slice(0, 60) };
  line.asked.add(code);
  return table.report.ask(code, [...options, 'AS_READ', 'LEAVE_OUT'], values, isUnclear ? undefined : 'AS_READ');
}

/** Returns the choice for this row alone. An answer that is none of the options is asked for again. */
function readOwnChoice({ table: { report }, place }: ListLine<string>, options: readonly string[]) {
  const code = `ROW_IS:${place}`;
  const answer = report.answerTo(code);
  if (answer && !options.includes(answer)) report.askAgain(code, options, { row: place });
  return options.find((option) => option === answer);
}

/**
 * Gives each line the `choice` that the person made for it or its group, and moves the groups that are left out to the
 * table's `leftOut`.
 * @param isLikeMain whether it has the headings of the file's main table, to whose columns `GROUP_BY` refers
 */
export function applyGroupChoices<Meaning extends string>(
  kind: Kind<Meaning>,
  table: ListTable<Meaning>,
  isLikeMain: boolean,
): void {
  const options = kind.groups?.options ?? [];
  const column = isLikeMain ? chooseGroupColumn(kind, table) : undefined;
  // If the last list was grouped by this column too, a text without an answer is new, and the person has to answer.
  const wasGroupedAlike = column !== undefined && table.report.earlier('GROUP_BY') === columnName(column);
  const isUnclear = wasGroupedAlike || (column !== undefined && Boolean(kind.groups?.isUnclear(table)));
  const [leftOut, lines] = partition(table.lines, (line) => {
    const isGrouped = column !== undefined && !line.isTotal && !kind.groups?.isHeading?.(line);
    const groupChoice = isGrouped ? askAboutGroup(line, column, options, isUnclear) : 'AS_READ';
    const ownChoice = readOwnChoice(line, options);
    const answer = ownChoice ?? groupChoice;
    line.hasOwnChoice = ownChoice !== undefined;
    line.choice = options.find((option) => option === answer);
    table.hasOpenGroup ||= answer === undefined;
    return answer === 'LEAVE_OUT';
  });
  table.lines = lines;
  table.leftOut.push(...leftOut);
}
