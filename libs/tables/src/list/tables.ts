// Prepares the tables of a list for reading: it finds them in the sheets, applies the person's corrections, and settles
// what their columns mean. The "main" table is the one that the person's choices refer to. Choices that were made for
// an earlier list with the same headings are used again.
import { once } from 'es-toolkit';
import { applyCellCorrections } from '../choices';
import type { Sheets } from '../sheets';
import { findUnclearMeanings, withAnsweredColumns, withoutEqualCandidates, withProposed } from './columns';
import { tableFinder, type FoundTable, type TableFinder } from './find-tables';
import type { ListKind } from './kind';
import { haveSameHeadings, hashLayout, layoutOfCells } from './layout';
import type { ListRow, ListToRead } from './reading';
import { Report } from './report';
import {
  findChosenRow,
  describeSource,
  findSheet,
  rowsByLayout,
  readChosenStart,
  withRecalled,
  type NamedRows,
} from './source';
import { ListTable } from './table';

type Kind<Meaning extends string, Known> = Omit<
  ListKind<Meaning, unknown, Known, unknown>,
  'rowReader' | 'shapeOf' | 'check'
>;

/** The rows that the person corrected, by their places, such as "6" or "Seed!6" outside the main sheet. */
export type Corrections = Map<string, Pick<ListRow<never>, 'cells' | 'original'>>;

/** A meaning for which the table needs a column, and has none. */
export const findMissingMeaning = <Meaning extends string>(
  { needs }: { readonly needs: readonly (readonly Meaning[])[] },
  table: ListTable<Meaning>,
): Meaning | undefined => needs.find((group) => !group.some((meaning) => table.has(meaning)))?.[0];

/**
 * Returns the first sheet or table. A list always has a sheet, and a sheet always has a table, even if they are empty.
 */
function requireFirst<Item>([first]: readonly Item[]): Item {
  if (first === undefined) throw new Error('The list has no sheet, or a sheet has no table.');
  return first;
}

/**
 * Finds the sheet and the row of the main table's headings, by the person's answers for this list or an earlier one. It
 * also returns the sheets with their rows as the kind of list has rearranged them (`reshape`).
 */
function findStart<Meaning extends string, Known>(
  kind: Kind<Meaning, Known>,
  { known, choices = {}, remembered = [] }: ListToRead<Known>,
  sheetsInFile: Sheets['sheets'],
  findTables: TableFinder<Meaning>,
) {
  const sheets = sheetsInFile.map(({ name, rows }) => ({
    name,
    rows: kind.reshape?.(rows, choices) ?? rows,
    asInFile: rows,
  }));
  const usualSheet = once(() => {
    const foundTables = sheets.length > 1 ? sheets.flatMap(({ name, rows }) => findTables(name, rows)) : [];
    if (foundTables.length === 0) return requireFirst(sheets);
    const name = findMain(kind, known, foundTables).sheet;
    return sheets.find((sheet) => sheet.name === name) ?? requireFirst(sheets);
  });
  const chosen = withRecalled(readChosenStart(choices), remembered, sheets, usualSheet);
  const sheet = findSheet(sheets, chosen.sheet) ?? usualSheet();
  const asInFile = { name: sheet.name, rows: sheet.asInFile };
  const row = findChosenRow(asInFile, chosen);
  // Rearranging may have emptied the chosen row, by joining it to another. The rows of the file are used then.
  if (row !== undefined && findChosenRow(sheet, chosen) === undefined) sheet.rows = sheet.asInFile;
  const layout = row ? layoutOfCells(sheet.rows[row - 1] ?? []) : undefined;
  /** Returns the chosen row in the main sheet. In another sheet, it returns the row that has the same cells. */
  const findHeadingRow = (anySheet: NamedRows) => {
    if (anySheet === sheet) return row;
    return layout ? rowsByLayout(anySheet).get(layout) : undefined;
  };
  const describe = (headingRow: number) => describeSource(sheets, asInFile, headingRow, chosen);
  return { sheets, mainSheet: sheet.name, findHeadingRow, describe };
}

export function prepareTables<Meaning extends string, Known>(
  kind: Kind<Meaning, Known>,
  list: ListToRead<Known>,
  sheetsInFile: Sheets['sheets'],
) {
  const { known, choices = {} } = list;
  const findTables = tableFinder<Meaning>(kind.name);
  const { sheets, mainSheet, findHeadingRow, describe } = findStart(kind, list, sheetsInFile, findTables);
  const choosePrefix = (sheet: string): string => (sheet === mainSheet ? '' : `${sheet}!`);
  const corrections: Corrections = new Map();
  const foundTables = sheets.flatMap((sheet) => {
    const { name, rows } = sheet;
    const correctedRows = applyCellCorrections(rows, choices, choosePrefix(name));
    for (const [index, cells] of correctedRows.entries()) {
      const original = rows[index];
      if (cells === original) continue;
      const place = `${choosePrefix(name)}${index + 1}`;
      corrections.set(place, { cells, original });
    }
    return findTables(name, correctedRows, findHeadingRow(sheet));
  });
  const tablesOfMainSheet = foundTables.filter(({ sheet }) => sheet === mainSheet);
  const main = tablesOfMainSheet.find(({ isChosen }) => isChosen) ?? findMain(kind, known, tablesOfMainSheet);
  const layout = hashLayout(main);
  const remembered = list.remembered?.find((earlier) => earlier.layout === layout);
  const report = new Report(choices.answers, remembered?.answers, kind.isUnattended?.(known));
  const leftOut = new Set(choices.leftOut);
  const chosen = withAnsweredColumns(kind.meanings, choices.columns ?? remembered?.columns ?? [], report);
  const tables = foundTables.map((table) => {
    // The choices of columns apply to all tables with the headings of the main one.
    const columns = haveSameHeadings(table, main) ? chosen : [];
    return settleColumns(kind, known, new ListTable(table, choosePrefix(table.sheet), report, columns, leftOut));
  });
  for (const table of tables)
    if (report.isUnattended || !haveSameHeadings(table, main)) pickUnclearColumns(kind, known, table);
  const mainTable = tables[foundTables.indexOf(main)];
  if (!mainTable) throw new Error('The main table is not among the tables of the list.');
  return { tables, main: mainTable, corrections, layout, remembered, source: describe(main.heading.row) };
}

/** Returns the first table that has rows and all needed columns, or else the first that has several rows. */
function findMain<Meaning extends string, Known>(
  kind: Kind<Meaning, Known>,
  known: Known,
  foundTables: readonly FoundTable<Meaning>[],
) {
  const hasNeededColumns = (table: FoundTable<Meaning>) => {
    const hasHeadings = table.heading.row > 0;
    if (!hasHeadings || table.lines.length === 0) return false;
    // The columns are settled on a copy with a report of its own, so that the person is asked nothing.
    const noPrefix = '';
    const copy = settleColumns(kind, known, new ListTable(table, noPrefix, new Report()));
    return !findMissingMeaning(kind, copy);
  };
  if (foundTables.length <= 1) return requireFirst(foundTables);
  return (
    foundTables.find(hasNeededColumns) ?? foundTables.find(({ lines }) => lines.length > 1) ?? requireFirst(foundTables)
  );
}

/** Sets the constants and the columns of a table by its headings, its cells and the person's choices, and returns it. */
function settleColumns<Meaning extends string, Known>(
  kind: Kind<Meaning, Known>,
  known: Known,
  table: ListTable<Meaning>,
) {
  // A constant is one value that the person gives for all rows in place of a column, such as the rate of tax.
  const constants = (kind.constants ?? []).map(
    (meaning) => [meaning, table.report.given(`ALL:${meaning}`)?.trim()] as const,
  );
  table.constants = Object.fromEntries(constants.filter(([, text]) => text));
  table.use(withProposed(kind, table), kind.several);
  if (kind.decide) table.use(kind.decide(table, known), kind.several);
  table.columns = withoutEqualCandidates(kind, table);
  return table;
}

/**
 * Picks among several columns with one meaning where nobody can choose: in a program's import, or in a table with other
 * headings than the main one.
 */
function pickUnclearColumns<Meaning extends string, Known>(
  kind: Kind<Meaning, Known>,
  known: Known,
  table: ListTable<Meaning>,
): void {
  for (const meaning of findUnclearMeanings(kind, table)) {
    const indexes = kind.pickColumns?.(table, meaning, known);
    if (!indexes) continue;
    table.columns = { ...table.columns, [meaning]: indexes };
    table.picked.add(meaning);
  }
}
