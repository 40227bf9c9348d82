// Settles which column has which meaning. A "whole" heading has only known words, and decides the meaning. A heading
// with unknown words too only "proposes" one. If two columns are candidates for one meaning, the person is asked.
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

/** The columns with whole headings, and the proposed ones that the kind can't do without or takes anyway. */
export function withProposed<Meaning extends string>(kind: Kind<Meaning>, table: ListTable<Meaning>): Columns<Meaning> {
  const { meanings, needs, several = [], takesProposed = [] } = kind;
  const { columns, proposed } = table;
  const isTaken = (meaning: Meaning) =>
    !meanings.includes(meaning) ||
    (takesProposed.includes(meaning) && (several.includes(meaning) || !columns[meaning])) ||
    needs.some((group) => group.includes(meaning) && !group.some((alternative) => columns[alternative]));
  const indexesByMeaning = mapValues({ ...columns, ...proposed }, (_, meaning: Meaning) => {
    const proposedIndexes = isTaken(meaning) ? proposed[meaning] : undefined;
    return [...(columns[meaning] ?? []), ...(proposedIndexes ?? [])];
  });
  return pickBy(indexesByMeaning, ({ length }) => length > 0) as Columns<Meaning>;
}

/** An answer to `COLUMN:<meaning>` is the choice of that column. */
export function withAnsweredColumns(meanings: readonly string[], chosen: readonly ColumnChoice[], report: Report) {
  const answered = meanings.flatMap((meaning) => {
    const column = report.answerTo(`COLUMN:${meaning}`) ?? '';
    return /^[A-Z]{1,2}$/.test(column) ? { column, meaning } : [];
  });
  return [...chosen.filter(({ meaning }) => !answered.some((choice) => choice.meaning === meaning)), ...answered];
}

const singleMeanings = <Meaning extends string>({ meanings, several = [] }: Kind<Meaning>): Meaning[] =>
  meanings.filter((meaning) => !several.includes(meaning));

/** A column is no second candidate if it is empty, or has the very cells of the first. */
export function withoutEqualCandidates<Meaning extends string>(kind: Kind<Meaning>, table: ListTable<Meaning>) {
  const joinCells = (index: number) => table.lines.map((line) => line.text(index)).join('\n');
  const columns: Partial<Record<Meaning, readonly number[] | undefined>> = { ...table.columns };
  for (const meaning of singleMeanings(kind)) {
    const candidates = table.columns[meaning] ?? [];
    if (candidates.length < 2) continue;
    const filled = candidates.filter((index) => table.isFilled(index));
    columns[meaning] = filled.length > 0 ? uniqBy(filled, joinCells) : candidates.slice(0, 1);
  }
  return columns;
}

/** The meanings that one column should have, and that several have. */
export const findUnclearMeanings = <Meaning extends string>(
  kind: Kind<Meaning>,
  { columns }: ListTable<Meaning>,
): Meaning[] => singleMeanings(kind).filter((meaning) => (columns[meaning] ?? []).length > 1);

/** Asks which of several columns has a meaning. False if there is nothing to ask. */
export function askAboutUnclearColumns<Meaning extends string>(
  kind: Kind<Meaning>,
  table: ListTable<Meaning>,
): boolean {
  const unclear = findUnclearMeanings(kind, table);
  for (const meaning of unclear) {
    const indexes = (table.columns[meaning] ?? []).toSorted((left, right) => left - right);
    const text = indexes.map((index) => nameColumn(table, index)).join(', ');
    table.report.askAgain(`COLUMN:${meaning}`, indexes.map(columnName), { meaning, text });
  }
  return unclear.length > 0;
}

const nameColumn = <Meaning extends string>(table: ListTable<Meaning>, index: number): string =>
  table.headingOf(index) || columnName(index);

export const listUsedColumns = <Meaning extends string>({ meanings }: Kind<Meaning>, { columns }: ListTable<Meaning>) =>
  uniq(meanings.flatMap((meaning) => columns[meaning] ?? []));

/** The filled columns that are not read. A cell behind the last heading is named in its own row. */
function listUnusedColumns<Meaning extends string>(kind: Kind<Meaning>, table: ListTable<Meaning>): string[] {
  const used = listUsedColumns(kind, table);
  const width = table.lines.reduce((most, { cells }) => Math.max(most, cells.length), 0);
  const needsNoNote = (line: ListLine<Meaning>, index: number) => {
    const isDropped = line.status !== 'WAITING' && line.value === undefined;
    if (line.isTotal || isDropped || !line.text(index)) return true;
    return line.remarks.some(({ values }) => values['column'] === columnName(index));
  };
  const isNamedInItsRows = (index: number) =>
    !textIn(table.heading.cells[index]) && table.lines.every((line) => needsNoNote(line, index));
  return range(width)
    .filter((index) => !used.includes(index) && table.isFilled(index) && !isNamedInItsRows(index))
    .map((index) => nameColumn(table, index));
}

const mostNamed = 200;

export function noteUnusedColumns<Meaning extends string>(kind: Kind<Meaning>, tables: readonly ListTable<Meaning>[]) {
  const names = uniq(tables.flatMap((table) => listUnusedColumns(kind, table)));
  const text = [...names.slice(0, mostNamed), ...(names.length > mostNamed ? ['…'] : [])].join(', ');
  if (text) tables[0]?.report.note('UNUSED_COLUMNS', { text, count: names.length });
}
