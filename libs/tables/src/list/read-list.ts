// Reads a list of any kind, such as a price list or a bank's list. The headings propose what each column means, and the
// cells decide. Whatever is not read is reported. Each row that is read gets a "shape": a key that is equal for rows
// that are written and read alike. A person then needs to check only one row of each shape.
// Nothing waits for a person. `report` collects faults, notes and questions (together `told`), and the list is read
// again with the `answers` so far. The steps store their results on the tables' lines, such as each line's `value`.
import { range, sumBy } from 'es-toolkit';
import { textIn } from '../cell';
import { columnName, describeColumns } from '../choices';
import type { EncodingName } from '../decoded';
import { readSheets, type Sheets } from '../sheets';
import { askAboutUnclearColumns, noteUnusedColumns, listUsedColumns } from './columns';
import { askAgainForEncoding, describeEncoding } from './encoding';
import { doubtFaded } from './faded-lines';
import { applyGroupChoices, listGroupColumns } from './groups';
import type { ListKind, Sums, TakenLine } from './kind';
import { hashLayout, haveSameHeadings } from './layout';
import { fillMerged } from './merged';
import type { ListRow, ListToRead, Reading } from './reading';
import { readLines } from './read-lines';
import { Report, unlessUnanswered } from './report';
import { calculateShapes } from './shapes';
import { findAmount, listAllLines } from './sums';
import type { ListLine, ListTable } from './table';
import { findMissingMeaning, prepareTables, type Corrections } from './tables';
import { checkTotals } from './total-rows';
import { askAboutMissingSource, noteHidden, noteTitle, tablesToRead } from './unread';
import { askAboutUnusedColumns } from './unused';

/** @throws UnreadableTable */
export async function readList<Meaning extends string, Value, Known, Summary>(
  kind: ListKind<Meaning, Value, Known, Summary>,
  list: ListToRead<Known>,
): Promise<Reading<Value, Summary>> {
  const encoding = describeEncoding(list, (rows) => kind.reshape?.(rows) ?? rows);
  const reading = await readInEncoding(kind, list, encoding?.chosen);
  return encoding ? { ...reading, encoding, questions: [...askAgainForEncoding(list), ...reading.questions] } : reading;
}

async function readInEncoding<Meaning extends string, Value, Known, Summary>(
  kind: ListKind<Meaning, Value, Known, Summary>,
  list: ListToRead<Known>,
  encoding: EncodingName | undefined,
): Promise<Reading<Value, Summary>> {
  const { content, known, choices = {} } = list;
  const report = new Report(choices.answers, undefined, kind.isUnattended?.(known));
  // A kind can have formats of its own that are no tables. If reading one raises a question, the list has no rows yet.
  const readOwnFormat = (text: string) => {
    const ownReading = unlessUnanswered(() => kind.ownFormat?.(text, known, report));
    if (ownReading) return ownReading;
    const hasQuestions = report.questions.length > 0;
    return hasQuestions ? { rows: [], summary: undefined } : undefined;
  };
  const sheets = await readSheets(content, readOwnFormat, {
    keepsTabs: report.answerTo('TABS') === 'SEPARATOR',
    takesHiddenRows: report.answerTo('HIDDEN_ROWS') === 'TAKE',
    encoding,
  });
  if ('sheets' in sheets) return readTables(kind, list, sheets);
  // The list is in one of the kind's own formats, so its rows are read already.
  const leftOut = new Set(choices.leftOut);
  const lines = sheets.rows.map(({ cells }) => ({ text: (index: number) => textIn(cells[index]) }));
  const firstColumns = range(10);
  const shapes = calculateShapes(lines, firstColumns);
  const rows = sheets.rows.map((row, index) => ({
    ...row,
    ...(leftOut.has(row.place) ? asLeftOut : { shape: withRemarks(shapes[index], row) }),
  }));
  return { ...report.told, rows, summary: sheets.summary, columns: [] };
}

/** Appends the codes of a row's remarks to its shape, so that rows with different remarks have different shapes. */
const withRemarks = (shape: string | undefined, { remarks }: Pick<ListRow<unknown>, 'remarks'>): string =>
  [shape, ...remarks.map(({ code }) => code)].join(' ');

const asLeftOut = { status: 'LEFT_OUT', value: undefined, remarks: [] } as const;

function readTables<Meaning extends string, Value, Known, Summary>(
  kind: ListKind<Meaning, Value, Known, Summary>,
  list: ListToRead<Known>,
  workbook: Sheets,
): Reading<Value, Summary> {
  const {
    tables: foundTables,
    main,
    corrections,
    layout,
    remembered,
    source,
  } = prepareTables(kind, list, workbook.sheets);
  const { report } = main;
  if (workbook.mayBePadded) report.ask('TABS', ['PADDING', 'SEPARATOR'], {}, 'PADDING');
  const hidden = noteHidden(workbook.hidden, report);
  noteTitle(main);
  const lacksChosenSource = askAboutMissingSource(source, report);
  const missingMeaning = !lacksChosenSource && findMissingMeaning(kind, main);
  if (missingMeaning) {
    report.fail('NO_COLUMN', { meaning: missingMeaning });
    askAboutUnclearColumns(kind, main);
  }
  const tables = lacksChosenSource ? [] : tablesToRead(kind, foundTables, main, source);
  askAboutUnusedColumns(kind, tables, main, list.known);
  for (const table of tables) readTable(kind, table, haveSameHeadings(table, main), workbook, list.known);
  const takenLines = tables.flatMap(({ lines }) => lines.filter(({ value }) => value !== undefined));
  const summary = kind.check?.(takenLines as TakenLine<Meaning, Value>[], list.known, report);
  const summedTables = tables.map((table) => setAmounts(table, kind.sums?.(table, list.known)));
  if (!report.isUnattended) markIgnoredAsUnused(tables);
  if (report.faults.length === 0) {
    noteUnusedColumns(kind, tables);
    checkTotals(
      summedTables,
      corrections,
      hidden.some(({ rows }) => rows.length > 0),
    );
  }
  const rows = tables.flatMap((table) => toListRows(kind, table));
  return {
    ...report.told,
    rows: withCorrections(rows, corrections),
    unreadRows: tables.includes(main) ? [] : listFirstRows(main),
    summary,
    lineCount: sumBy(foundTables, ({ lines }) => lines.filter(hasContent).length),
    columns: describeColumns(main, (index) =>
      kind.meanings.find((candidate) => main.columns[candidate]?.includes(index)),
    ),
    groupColumns: report.isUnattended ? [] : listGroupColumns(main).map(columnName),
    source,
    hidden,
    layout,
    remembered,
  };
}

const mostUnreadRows = 10;

const listFirstRows = ({ lines, heading }: ListTable<string>): ListRow<never>[] =>
  lines
    .slice(0, mostUnreadRows)
    .map(({ place, cells }) => ({ place, status: 'WAITING', remarks: [], cells, headings: heading.cells }));

function setAmounts(table: ListTable<string>, sums: Sums<string> | undefined) {
  for (const line of table.leftOut) Object.assign(line, asLeftOut);
  for (const line of listAllLines(table)) line.amount = findAmount(line, sums);
  return { table, sums };
}

/** A preview shows ignored columns as unused. Call this once the rows are read, so that an import reads them alike. */
function markIgnoredAsUnused(tables: readonly ListTable<string>[]): void {
  for (const table of tables) for (const index of table.ignoredColumns) table.assign(index);
}

/** A row of separators or dashes has no content. */
const hasContent = ({ cells }: Pick<ListRow<unknown>, 'cells'>): boolean => /[\p{L}\p{N}]/u.test(cells.join(''));

/** Reads the lines of a table, with regard to its groups, and to the merged and the faded cells of its sheet. */
function readTable<Meaning extends string, Value, Known>(
  kind: ListKind<Meaning, Value, Known, unknown>,
  table: ListTable<Meaning>,
  isLikeMain: boolean,
  { sheets }: Sheets,
  known: Known,
): void {
  const { merged, faded } = sheets.find(({ name }) => name === table.sheet) ?? {};
  if (merged) fillMerged(kind, table, merged);
  applyGroupChoices(kind, table, isLikeMain);
  readLines(kind, table, known);
  if (faded) doubtFaded(table, listUsedColumns(kind, table), faded);
}

/**
 * Adds the original cells to each corrected row. A correction may also be in a title or a heading, or may empty a row.
 * Such a row is appended as skipped, so that nobody misses the correction.
 */
function withCorrections<Value>(rows: readonly ListRow<Value>[], corrections: Corrections): ListRow<Value>[] {
  const places = new Set(rows.map(({ place }) => place));
  const unlistedRows = [...corrections].flatMap<ListRow<Value>>(([place, { cells }]) =>
    places.has(place) ? [] : { place, status: 'SKIPPED', remarks: [], cells, used: [...cells.keys()] },
  );
  return [...rows, ...unlistedRows].map((row) => ({ ...row, original: corrections.get(row.place)?.original }));
}

/**
 * Returns the shape of each line that has a value, by its row number. Lines differ in shape also if they have different
 * remarks, depend on different questions, or stand below different headings.
 */
function findShapesByRow<Meaning extends string, Value, Known>(
  kind: ListKind<Meaning, Value, Known, unknown>,
  table: ListTable<Meaning>,
): Map<number, string> {
  const takenLines = table.lines.filter(({ value }) => value !== undefined) as TakenLine<Meaning, Value>[];
  const shapes = kind.shapeOf
    ? takenLines.map(kind.shapeOf)
    : calculateShapes(takenLines, listUsedColumns(kind, table));
  const layout = hashLayout(table);
  return new Map(
    takenLines.map((line, index) => [line.row, withRemarks([layout, shapes[index], ...line.asked].join(' '), line)]),
  );
}

function toListRows<Meaning extends string, Value, Known>(
  kind: ListKind<Meaning, Value, Known, unknown>,
  table: ListTable<Meaning>,
): ListRow<Value>[] {
  const used = listUsedColumns(kind, table);
  const shapes = findShapesByRow(kind, table);
  return (listAllLines(table) as ListLine<Meaning, Value>[])
    .filter(({ status, value }) => status !== 'TAKEN' || value !== undefined)
    .map(({ row, place, status, value, amount, remarks, asked, cells }) => ({
      place,
      status,
      value,
      amount,
      shape: shapes.get(row),
      remarks,
      asked: [...asked],
      cells,
      used,
      headings: table.heading.cells,
    }));
}
