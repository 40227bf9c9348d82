// Settles which column has which meaning. Only a whole heading decides, and of two candidates neither wins.
import { mapValues, pickBy, range, uniq, uniqBy } from 'es-toolkit';
import { textIn } from '../cell';
import { columnName, type ColumnChoice } from '../choices';
import type { Columns } from '../headings';
import type { ListKind } from './kind';
import type { Report } from './report';
import type { ListTable } from './table';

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
    needs.some((group) => group.includes(meaning) && !group.some((one) => columns[one]));
  const all = mapValues({ ...columns, ...proposed }, (_, meaning: Meaning) => [
    ...(columns[meaning] ?? []),
    ...((isTaken(meaning) && proposed[meaning]) || []),
  ]);
  return pickBy(all, ({ length }) => length > 0) as Columns<Meaning>;
}

/** An answer to `COLUMN:<meaning>` is the choice of that column. */
export function withAnsweredColumns(meanings: readonly string[], chosen: readonly ColumnChoice[], report: Report) {
  const answered = meanings.flatMap((meaning) => {
    const column = report.answerTo(`COLUMN:${meaning}`) ?? '';
    return /^[A-Z]{1,2}$/.test(column) ? { column, meaning } : [];
  });
  return [...chosen.filter(({ meaning }) => !answered.some((one) => one.meaning === meaning)), ...answered];
}

const singleMeanings = <Meaning extends string>({ meanings, several = [] }: Kind<Meaning>): Meaning[] =>
  meanings.filter((meaning) => !several.includes(meaning));

/** A column is no second candidate if it is empty, or has the very cells of the first. */
export function withoutEqualCandidates<Meaning extends string>(kind: Kind<Meaning>, table: ListTable<Meaning>) {
  const contentOf = (index: number) => table.lines.map((line) => line.text(index)).join('\n');
  const different = singleMeanings(kind).flatMap((meaning) => {
    const all = table.columns[meaning] ?? [];
    if (all.length < 2) return [];
    const filled = all.filter((index) => table.isFilled(index));
    return [[meaning, filled.length > 0 ? uniqBy(filled, contentOf) : all.slice(0, 1)]];
  });
  return { ...table.columns, ...Object.fromEntries(different) } as Columns<Meaning>;
}

/** The meanings that one column should have, and that several have. */
export const unclearIn = <Meaning extends string>(kind: Kind<Meaning>, { columns }: ListTable<Meaning>): Meaning[] =>
  singleMeanings(kind).filter((meaning) => (columns[meaning] ?? []).length > 1);

/** Asks which of several columns has a meaning. False if there is nothing to ask. */
export function asksForColumns<Meaning extends string>(kind: Kind<Meaning>, table: ListTable<Meaning>): boolean {
  const unclear = unclearIn(kind, table);
  for (const meaning of unclear) {
    const indexes = (table.columns[meaning] ?? []).toSorted((one, other) => one - other);
    const text = indexes.map((index) => nameOf(table, index)).join(', ');
    table.report.askAgain(`COLUMN:${meaning}`, indexes.map(columnName), { meaning, text });
  }
  return unclear.length > 0;
}

const nameOf = <Meaning extends string>(table: ListTable<Meaning>, index: number): string =>
  table.headingOf(index) || columnName(index);

export const usedIn = <Meaning extends string>({ meanings }: Kind<Meaning>, { columns }: ListTable<Meaning>) =>
  uniq(meanings.flatMap((meaning) => columns[meaning] ?? []));

/** The filled columns that are not read. A cell behind the last heading is named in its own row. */
function unusedIn<Meaning extends string>(kind: Kind<Meaning>, table: ListTable<Meaning>): string[] {
  const used = usedIn(kind, table);
  const width = table.lines.reduce((most, { cells }) => Math.max(most, cells.length), 0);
  const isNamed = (index: number) =>
    !textIn(table.heading.cells[index]) &&
    table.lines.every(
      (line) =>
        line.isTotal ||
        !line.text(index) ||
        (line.status !== 'WAITING' && line.value === undefined) ||
        line.remarks.some(({ values }) => values['column'] === columnName(index)),
    );
  return range(width)
    .filter((index) => !used.includes(index) && table.isFilled(index) && !isNamed(index))
    .map((index) => nameOf(table, index));
}

const mostNamed = 200;

export function noteUnusedColumns<Meaning extends string>(kind: Kind<Meaning>, tables: readonly ListTable<Meaning>[]) {
  const names = uniq(tables.flatMap((table) => unusedIn(kind, table)));
  const text = [...names.slice(0, mostNamed), ...(names.length > mostNamed ? ['…'] : [])].join(', ');
  if (text) tables[0]?.report.note('UNUSED_COLUMNS', { text, count: names.length });
}
