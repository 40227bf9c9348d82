// Names the sheets, tables and rows of a list that are not read, and asks whether they should be.
import { sumBy, uniq } from 'es-toolkit';
import { isFilled, textIn } from '../cell';
import type { Hidden } from '../workbook';
import { findUnclearMeanings } from './columns';
import type { ListKind } from './kind';
import { haveSameHeadings } from './layout';
import type { Source } from './reading';
import type { Report } from './report';
import type { ListTable } from './table';
import { findMissingMeaning } from './tables';

/**
 * Tells the person which sheets and rows a workbook hides, and asks whether the hidden rows should be read. Returns
 * what stays hidden after the answer. An entry without rows stands for a whole hidden sheet.
 */
export function noteHidden(hiddenInFile: Hidden, report: Report): Hidden {
  const count = sumBy(hiddenInFile, ({ rows }) => rows.length);
  if (count > 0) report.ask('HIDDEN_ROWS', ['LEAVE_OUT', 'TAKE'], { count }, 'LEAVE_OUT');
  const takesHiddenRows = report.answerTo('HIDDEN_ROWS') === 'TAKE';
  const hiddenSheets = hiddenInFile.filter(({ rows }) => rows.length === 0);
  const hidden = takesHiddenRows ? hiddenSheets : hiddenInFile;
  for (const { sheet, rows } of hidden)
    report.note('HIDDEN', { sheet, count: rows.length, rows: rows.slice(0, 20).join(', ') });
  return hidden;
}

const shortened = (text: string, length: number): string => (text.length > length ? `${text.slice(0, length)}…` : text);

/**
 * Shows the person the text above the headings. If that text has to be shortened, its rows with figures are listed too,
 * since they may be a table that was missed.
 */
export function noteTitle<Meaning extends string>({ title, above, report }: ListTable<Meaning>): void {
  const wholeTitle = title.replaceAll(' \n ', ' · ');
  const text = shortened(wholeTitle, 300);
  if (text) report.note('TITLE', { text });
  if (text === wholeTitle) return;
  const rows = above.flatMap(({ row, cells }) => {
    const texts = cells.filter(isFilled).map(textIn);
    const hasFigure = texts.length > 1 && texts.some((cellText) => /\d/.test(cellText) && !/\p{L}{4}/u.test(cellText));
    return hasFigure ? `${row}: ${shortened(texts.join(' · '), 80)}` : [];
  });
  if (rows.length > 0) report.note('ROWS_ABOVE', { count: rows.length, text: shortened(rows.join('; '), 600) });
}

/** Asks again if the person named a sheet or a row that the list does not have. False if there is nothing to ask. */
export function askAboutMissingSource({ chosen, sheets, rows, headingRow }: Source, report: Report): boolean {
  const keys = sheets.map(({ key }) => key);
  const lacksSheet = chosen.sheet !== undefined && !keys.includes(chosen.sheet);
  const lacksRow = chosen.row !== undefined && chosen.row !== `${headingRow}`;
  if (lacksSheet) report.askAgain('SHEET', keys, { text: chosen.sheet ?? '' });
  else if (lacksRow)
    report.askAgain('HEADING_ROW', ['0', ...rows.map(({ row }) => `${row}`)], { text: chosen.row ?? '' });
  return lacksSheet || lacksRow;
}

/**
 * Returns the tables that are read, and tells the person about the others. A table is read if it has all needed columns
 * and leaves no question that the person can't answer. Tables in other sheets are read only if the kind of list reads
 * all sheets. If the person chose a sheet, the person also has to agree to that.
 */
export function tablesToRead<Meaning extends string, Value, Known>(
  kind: ListKind<Meaning, Value, Known, unknown>,
  tables: readonly ListTable<Meaning>[],
  main: ListTable<Meaning>,
  { chosen }: Source,
): ListTable<Meaning>[] {
  const { report } = main;
  // Columns are chosen only for the headings of the main table, so a question about others could not be answered.
  const isClear = (table: ListTable<Meaning>) =>
    haveSameHeadings(table, main) || findUnclearMeanings(kind, table).length === 0;
  const readableTables = findMissingMeaning(kind, main)
    ? []
    : tables.filter((table) => isClear(table) && !findMissingMeaning(kind, table));
  // Only the tables outside the main sheet have a prefix.
  const inOtherSheets = kind.readsAllSheets ? readableTables.filter(({ prefix }) => prefix !== '') : [];
  const otherSheets = uniq(inOtherSheets.map(({ sheet }) => sheet));
  const values = { count: otherSheets.length, text: otherSheets.join(', ').slice(0, 300) };
  const askWhetherToRead = () => report.ask('OTHER_SHEETS', ['LEAVE_OUT', 'TAKE'], values, 'LEAVE_OUT') === 'TAKE';
  const needsAgreement = Boolean(chosen.sheet);
  const readsOthers = otherSheets.length > 0 && (!needsAgreement || askWhetherToRead());
  const selectedTables = new Set(readableTables.filter(({ prefix }) => prefix === '' || readsOthers));
  for (const { prefix, sheet, heading } of tables.filter((table) => table !== main && !selectedTables.has(table)))
    report.note(prefix ? 'OTHER_SHEET' : 'OTHER_TABLE', { sheet, row: heading.row });
  return [...selectedTables];
}
