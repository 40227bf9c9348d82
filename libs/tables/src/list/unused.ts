// Asks about the columns of an imported list that are not read, although they could change an amount or who took part.
// The code of such a question names the content and the column, as in "UNUSED_FIGURES:D". In another sheet, the column
// is "Seed!D". In a further table with its headings in row 20, it is "D20".
import { range } from 'es-toolkit';
import { hasAtLeast, textIn } from '../cell';
import { columnName } from '../choices';
import { writtenDay } from '../day';
import { writtenFigure } from '../figure';
import { isUnit } from '../units';
import { listUsedColumns } from './columns';
import type { ColumnContent, ListKind } from './kind';
import { hashLayout } from './layout';
import type { ListTable } from './table';

const mostColumns = 150;

/** A figure may have a short word beside it, such as a unit or a currency. */
function isFigure(text: string): boolean {
  const words = writtenFigure(text)?.words;
  return words !== undefined && /^\S{0,10}$/.test(words) && !writtenDay(text);
}

function findContent(table: ListTable<string>, index: number): ColumnContent | undefined {
  const texts = table.cells(index).slice(0, 1_000).map(textIn);
  // Zeros and dashes change nothing.
  const statedTexts = texts.filter((text) => /[\p{L}1-9¼½¾]/u.test(text));
  if (statedTexts.length === 0) return undefined;
  const hasMostly = (test: (text: string) => boolean) =>
    hasAtLeast(Math.floor(statedTexts.length / 2) + 1, statedTexts, test);
  if (hasMostly(isFigure)) return 'FIGURES';
  return hasMostly(isUnit) ? 'UNITS' : 'NAMES';
}

/** Asks what each such column contains, and reads it as the person says. Tables with the same headings share a question. */
export function askAboutUnusedColumns<Meaning extends string, Value, Known>(
  kind: ListKind<Meaning, Value, Known, unknown>,
  tables: readonly ListTable<Meaning>[],
  main: ListTable<Meaning>,
  known: Known,
): void {
  const firstTables = new Map([main, ...tables].toReversed().map((table) => [hashLayout(table), table]));
  for (const table of tables) {
    const first = firstTables.get(hashLayout(table)) ?? table;
    // A further table in the main sheet is told apart by the row of its headings.
    const row = first === main || first.prefix ? '' : first.heading.row;
    askAboutTable(kind, table, known, (letters) => first.prefix + letters + row);
  }
}

function askAboutTable<Meaning extends string, Value, Known>(
  kind: ListKind<Meaning, Value, Known, unknown>,
  table: ListTable<Meaning>,
  known: Known,
  nameColumn: (letters: string) => string,
): void {
  if (!kind.couldMean) return;
  const used = listUsedColumns(kind, table);
  const width = table.heading.cells.length || (table.lines[0]?.cells.length ?? 0);
  const answers = range(Math.min(width, mostColumns)).flatMap((index) => {
    const content = used.includes(index) ? undefined : findContent(table, index);
    const meanings = content && kind.couldMean?.(table, { index, content }, known);
    if (!meanings?.length) return [];
    // A program may answer for each sheet.
    const inOwnSheet = table.prefix + columnName(index);
    const hasOwnAnswer = table.prefix && table.report.given(`UNUSED_${content}:${inOwnSheet}`);
    const column = hasOwnAnswer ? inOwnSheet : nameColumn(columnName(index));
    const values = { column, text: table.headingOf(index) };
    const answer = table.report.askPerson(`UNUSED_${content}:${column}`, [...meanings, 'IGNORE' as const], values);
    return answer && answer !== 'IGNORE' ? { index, meaning: answer } : [];
  });
  for (const { index, meaning } of answers) table.assign(index, meaning);
}
