// Prepares the tables of a list for reading, with the person's corrections and choices.
import { createHash } from 'node:crypto';
import { corrected } from '../choices';
import type { Sheets } from '../sheets';
import { withAnsweredColumns, withoutEqualCandidates, withProposed } from './columns';
import { tableFinder } from './find-tables';
import type { ListKind } from './kind';
import type { ListRow, ListToRead } from './reading';
import { Report } from './report';
import { ListTable, type FoundTable } from './table';

type Kind<Meaning extends string, Known> = Omit<
  ListKind<Meaning, unknown, Known, unknown>,
  'rowReader' | 'shapeOf' | 'check'
>;

/** The rows that the person corrected, by their places. */
export type Corrections = Map<string, Pick<ListRow<never>, 'cells' | 'original'>>;

/** A meaning for which the table needs a column, and has none. */
export const missingIn = <Meaning extends string>(
  { needs }: { readonly needs: readonly (readonly Meaning[])[] },
  table: ListTable<Meaning>,
): Meaning | undefined => needs.find((group) => !group.some((meaning) => table.has(meaning)))?.[0];

/** Identifies the headings of a table, and the columns in which they stand. */
export const layoutOf = ({ heading: { cells } }: FoundTable<string>): string | undefined =>
  cells.length > 0 ? createHash('sha256').update(cells.join('\t').trimEnd()).digest('hex').slice(0, 16) : undefined;

export const haveSameHeadings = (one: FoundTable<string>, other: FoundTable<string>): boolean =>
  one === other || (layoutOf(one) !== undefined && layoutOf(one) === layoutOf(other));

export function prepareTables<Meaning extends string, Known>(
  kind: Kind<Meaning, Known>,
  { known, choices = {}, remembered: earlier }: ListToRead<Known>,
  given: Sheets['sheets'],
) {
  const find = tableFinder<Meaning>(kind.name);
  const sheets = given.map(({ name, rows }) => ({ name, rows: kind.reshape?.(rows) ?? rows }));
  const mainSheet =
    sheets.length > 1
      ? findMain(
          kind,
          known,
          sheets.flatMap(({ name, rows }) => find(name, rows)),
        ).sheet
      : sheets[0]!.name;
  const prefixOf = (sheet: string): string => (sheet === mainSheet ? '' : `${sheet}!`);
  const corrections: Corrections = new Map();
  const found = sheets.flatMap(({ name, rows }) => {
    const edited = corrected(rows, choices, prefixOf(name));
    for (const [index, cells] of edited.entries())
      if (cells !== rows[index]) corrections.set(prefixOf(name) + (index + 1), { cells, original: rows[index] });
    return find(name, edited);
  });
  const main = findMain(
    kind,
    known,
    found.filter(({ sheet }) => sheet === mainSheet),
  );
  const layout = layoutOf(main);
  const remembered = earlier?.find((one) => one.layout === layout);
  const [report, leftOut] = [new Report(choices.answers, remembered?.answers), new Set(choices.leftOut)];
  const chosen = withAnsweredColumns(kind.meanings, choices.columns ?? remembered?.columns ?? [], report);
  const all = found.map((one) => {
    // The choices of columns apply to all tables with the headings of the main one.
    const columns = haveSameHeadings(one, main) ? chosen : [];
    return decide(kind, known, new ListTable(one, prefixOf(one.sheet), report, columns, leftOut));
  });
  return { all, main: all[found.indexOf(main)]!, corrections, layout, remembered };
}

/** The first table whose headings are known, or else the first that has several rows. */
function findMain<Meaning extends string, Known>(
  kind: Kind<Meaning, Known>,
  known: Known,
  found: readonly FoundTable<Meaning>[],
) {
  const isKnown = (one: FoundTable<Meaning>) =>
    one.heading.row > 0 &&
    one.lines.length > 0 &&
    !missingIn(kind, decide(kind, known, new ListTable(one, '', new Report())));
  return (found.length > 1 && (found.find(isKnown) ?? found.find(({ lines }) => lines.length > 1))) || found[0]!;
}

function decide<Meaning extends string, Known>(kind: Kind<Meaning, Known>, known: Known, table: ListTable<Meaning>) {
  const constants = (kind.constants ?? []).map(
    (meaning) => [meaning, table.report.given(`ALL:${meaning}`)?.trim()] as const,
  );
  table.constants = Object.fromEntries(constants.filter(([, text]) => text));
  table.use(withProposed(kind, table), kind.several);
  if (kind.decide) table.use(kind.decide(table, known), kind.several);
  table.columns = withoutEqualCandidates(kind, table);
  return table;
}
