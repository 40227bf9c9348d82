// Prepares the tables of a list for reading, with the person's corrections and choices.
import { once } from 'es-toolkit';
import { corrected } from '../choices';
import type { Sheets } from '../sheets';
import { withAnsweredColumns, withoutEqualCandidates, withProposed } from './columns';
import { tableFinder, type TableFinder } from './find-tables';
import type { ListKind } from './kind';
import { haveSameHeadings, layoutOf, layoutOfCells } from './layout';
import type { ListRow, ListToRead } from './reading';
import { Report } from './report';
import { chosenRowIn, describeSource, findSheet, rowsByLayout, startIn, withRecalled, type NamedRows } from './source';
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

/** The sheet and the row at which the list begins, by what the person says now or said earlier. */
function findStart<Meaning extends string, Known>(
  kind: Kind<Meaning, Known>,
  { known, choices = {}, remembered = [] }: ListToRead<Known>,
  given: Sheets['sheets'],
  find: TableFinder<Meaning>,
) {
  const sheets = given.map(({ name, rows }) => ({ name, rows: kind.reshape?.(rows) ?? rows, asInFile: rows }));
  const usualSheet = once(() => {
    const found = sheets.length > 1 ? sheets.flatMap(({ name, rows }) => find(name, rows)) : [];
    const name = found.length > 0 && findMain(kind, known, found).sheet;
    return sheets.find((sheet) => sheet.name === name) ?? sheets[0]!;
  });
  const chosen = withRecalled(startIn(choices), remembered, sheets, usualSheet);
  const sheet = findSheet(sheets, chosen.sheet) ?? usualSheet();
  const asInFile = { name: sheet.name, rows: sheet.asInFile };
  const row = chosenRowIn(asInFile, chosen);
  // The kind may have joined the chosen row to another.
  if (row !== undefined && chosenRowIn(sheet, chosen) === undefined) sheet.rows = sheet.asInFile;
  const layout = row ? layoutOfCells(sheet.rows[row - 1] ?? []) : undefined;
  /** In other sheets, a row with the same cells has the headings. */
  const headingRowIn = (one: NamedRows) => (one === sheet ? row : layout ? rowsByLayout(one).get(layout) : undefined);
  const describe = (headingRow: number) => describeSource(sheets, asInFile, headingRow, chosen);
  return { sheets, mainSheet: sheet.name, headingRowIn, describe };
}

export function prepareTables<Meaning extends string, Known>(
  kind: Kind<Meaning, Known>,
  list: ListToRead<Known>,
  given: Sheets['sheets'],
) {
  const { known, choices = {} } = list;
  const find = tableFinder<Meaning>(kind.name);
  const { sheets, mainSheet, headingRowIn, describe } = findStart(kind, list, given, find);
  const prefixOf = (sheet: string): string => (sheet === mainSheet ? '' : `${sheet}!`);
  const corrections: Corrections = new Map();
  const found = sheets.flatMap((sheet) => {
    const { name, rows } = sheet;
    const edited = corrected(rows, choices, prefixOf(name));
    for (const [index, cells] of edited.entries())
      if (cells !== rows[index]) corrections.set(prefixOf(name) + (index + 1), { cells, original: rows[index] });
    return find(name, edited, headingRowIn(sheet));
  });
  const own = found.filter(({ sheet }) => sheet === mainSheet);
  const main = own.find(({ isChosen }) => isChosen) ?? findMain(kind, known, own);
  const layout = layoutOf(main);
  const remembered = list.remembered?.find((one) => one.layout === layout);
  const report = new Report(choices.answers, remembered?.answers);
  const leftOut = new Set(choices.leftOut);
  const chosen = withAnsweredColumns(kind.meanings, choices.columns ?? remembered?.columns ?? [], report);
  const all = found.map((one) => {
    // The choices of columns apply to all tables with the headings of the main one.
    const columns = haveSameHeadings(one, main) ? chosen : [];
    return decide(kind, known, new ListTable(one, prefixOf(one.sheet), report, columns, leftOut));
  });
  return { all, main: all[found.indexOf(main)]!, corrections, layout, remembered, source: describe(main.heading.row) };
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
