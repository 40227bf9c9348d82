// Settles which column of a list has which meaning, such as "price". A "whole" heading has only known words, and
// decides the meaning: such columns are in `table.columns`. A heading that also has unknown words only proposes a
// meaning: such columns are in `table.proposed`. If two columns are candidates for one meaning, the person is asked.
import { mapValues, pickBy, range, uniq, uniqBy } from 'es-toolkit';
import { textIn } from '../cell';
import { columnName, type ColumnChoice } from '../choices';
import type { Columns } from '../headings';
import type { ListKind } from './kind';
import type { Report } from './report';
import type { ListLine, ListTable } from './table';

type Kind<Meaning extends string> = Pick<
  ListKind<Meaning, unknown, unknown>,
  'meanings' | 'several' | 'needs' | 'takesProposed'
>;

/**
 * Returns the columns with whole headings, together with the proposed columns that are accepted. A proposed column is
 * accepted in three cases:
 * - Its meaning is not among those that a person can choose (`meanings`).
 * - The kind of list accepts proposals for the meaning (`takesProposed`), and has room for another such column.
 * - The kind needs one meaning of a group (`needs`), and no whole heading has any meaning of that group.
 */
export function withProposed<Meaning extends string>(kind: Kind<Meaning>, table: ListTable<Meaning>): Columns<Meaning> {
  const { meanings, needs, several = [], takesProposed = [] } = kind;
  const { columns, proposed } = table;
  const hasRoomFor = (meaning: Meaning) => several.includes(meaning) || !columns[meaning];
  const isStillNeeded = (meaning: Meaning) =>
    needs.some((group) => group.includes(meaning) && !group.some((alternative) => columns[alternative]));
  const acceptsProposal = (meaning: Meaning) => {
    const canBeChosen = meanings.includes(meaning);
    if (!canBeChosen) return true;
    if (takesProposed.includes(meaning) && hasRoomFor(meaning)) return true;
    return isStillNeeded(meaning);
  };
  const indexesByMeaning = mapValues({ ...columns, ...proposed }, (_, meaning: Meaning) => {
    const proposedIndexes = acceptsProposal(meaning) ? proposed[meaning] : undefined;
    return [...(columns[meaning] ?? []), ...(proposedIndexes ?? [])];
  });
  return pickBy(indexesByMeaning, ({ length }) => length > 0) as Columns<Meaning>;
}

/**
 * Adds the answers to the questions `COLUMN:<meaning>` to the person's choices of columns. An answer, such as "C",
 * replaces the other choices for its meaning.
 */
export function withAnsweredColumns(meanings: readonly string[], chosen: readonly ColumnChoice[], report: Report) {
  const answeredChoices = meanings.flatMap((meaning) => {
    const column = report.answerTo(`COLUMN:${meaning}`) ?? '';
    return /^[A-Z]{1,2}$/.test(column) ? { column, meaning } : [];
  });
  return [
    ...chosen.filter(({ meaning }) => !answeredChoices.some((choice) => choice.meaning === meaning)),
    ...answeredChoices,
  ];
}

/** Returns the meanings that only one column may have. */
const singleMeanings = <Meaning extends string>({ meanings, several = [] }: Kind<Meaning>): Meaning[] =>
  meanings.filter((meaning) => !several.includes(meaning));

/**
 * Returns the table's columns without the needless candidates for a meaning that only one column may have. A candidate
 * is needless if it is empty, or has the same cells as an earlier candidate.
 */
export function withoutEqualCandidates<Meaning extends string>(kind: Kind<Meaning>, table: ListTable<Meaning>) {
  const joinCells = (index: number) => table.lines.map((line) => line.text(index)).join('\n');
  const columns: Partial<Record<Meaning, readonly number[] | undefined>> = { ...table.columns };
  for (const meaning of singleMeanings(kind)) {
    const candidates = table.columns[meaning] ?? [];
    if (candidates.length < 2) continue;
    const filledCandidates = candidates.filter((index) => table.isFilled(index));
    columns[meaning] = filledCandidates.length > 0 ? uniqBy(filledCandidates, joinCells) : candidates.slice(0, 1);
  }
  return columns;
}

/** Returns the meanings that only one column may have, but that several columns of the table have. */
export const findUnclearMeanings = <Meaning extends string>(
  kind: Kind<Meaning>,
  { columns, picked }: ListTable<Meaning>,
): Meaning[] => singleMeanings(kind).filter((meaning) => (columns[meaning] ?? []).length > 1 && !picked.has(meaning));

/** Asks which of several columns has a meaning. False if there is nothing to ask. */
export function askAboutUnclearColumns<Meaning extends string>(
  kind: Kind<Meaning>,
  table: ListTable<Meaning>,
): boolean {
  const unclearMeanings = findUnclearMeanings(kind, table);
  for (const meaning of unclearMeanings) {
    const indexes = (table.columns[meaning] ?? []).toSorted((left, right) => left - right);
    const text = indexes.map((index) => nameColumn(table, index)).join(', ');
    table.report.askAgain(`COLUMN:${meaning}`, indexes.map(columnName), { meaning, text });
  }
  return unclearMeanings.length > 0;
}

const nameColumn = <Meaning extends string>(table: ListTable<Meaning>, index: number): string =>
  table.headingOf(index) || columnName(index);

export const listUsedColumns = <Meaning extends string>({ meanings }: Kind<Meaning>, { columns }: ListTable<Meaning>) =>
  uniq(meanings.flatMap((meaning) => columns[meaning] ?? []));

/**
 * Returns the names of the filled columns that are not read. A column without a heading is left out if each row that
 * matters already has a remark about its cell in that column.
 */
function listUnusedColumns<Meaning extends string>(kind: Kind<Meaning>, table: ListTable<Meaning>): string[] {
  const usedColumns = listUsedColumns(kind, table);
  const width = table.lines.reduce((most, { cells }) => Math.max(most, cells.length), 0);
  const needsNoNote = (line: ListLine<Meaning>, index: number) => {
    const isDropped = line.status !== 'WAITING' && line.value === undefined;
    if (line.isTotal || isDropped || !line.text(index)) return true;
    return line.remarks.some(({ values }) => values['column'] === columnName(index));
  };
  const isNamedInItsRows = (index: number) =>
    !textIn(table.heading.cells[index]) && table.lines.every((line) => needsNoNote(line, index));
  return range(width)
    .filter((index) => !usedColumns.includes(index) && table.isFilled(index) && !isNamedInItsRows(index))
    .map((index) => nameColumn(table, index));
}

const maxNamedColumns = 200;

/** Tells the person which filled columns are not read. */
export function noteUnusedColumns<Meaning extends string>(kind: Kind<Meaning>, tables: readonly ListTable<Meaning>[]) {
  const names = uniq(tables.flatMap((table) => listUnusedColumns(kind, table)));
  const text = [...names.slice(0, maxNamedColumns), ...(names.length > maxNamedColumns ? ['…'] : [])].join(', ');
  if (text) tables[0]?.report.note('UNUSED_COLUMNS', { text, count: names.length });
}
