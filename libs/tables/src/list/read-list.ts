// Reads a list of any kind: headings propose, cells decide, and nothing is dropped without a word.
import { createHash } from 'node:crypto';
import { sortBy } from 'es-toolkit';
import { textIn, type Cell } from '../cell';
import { corrected, describeColumns, type ListChoices } from '../choices';
import { tableFinder } from './find-tables';
import type { ListKind, ListRow, Reading, Remembered, TakenLine } from './kind';
import type { ListLine } from './line';
import { readLines } from './read-lines';
import { Report, unlessUnanswered } from './report';
import { readSheets, type Sheets } from './sheets';
import { ListTable, type FoundTable } from './table';

export interface ListToRead<Known> {
  /** A file, or pasted text. */
  readonly content: Uint8Array | string;
  readonly known: Known;
  readonly choices?: ListChoices;
  /** The choices for earlier lists. Those for the same headings apply where `choices` says nothing. */
  readonly remembered?: readonly Remembered[];
}

/** @throws UnreadableTable */
export async function readList<Meaning extends string, Value, Known, Summary>(
  kind: ListKind<Meaning, Value, Known, Summary>,
  list: ListToRead<Known>,
): Promise<Reading<Value, Summary>> {
  const { content, known, choices = {} } = list;
  const report = new Report(choices.answers);
  const sheets = await readSheets(content, (text) => {
    const own = unlessUnanswered(() => kind.ownFormat?.(text, known, report));
    return own ?? (report.questions.length > 0 ? { rows: [], summary: undefined } : undefined);
  });
  if ('sheets' in sheets) return new TablesReader(kind, list).read(sheets);
  const leftOut = new Set(choices.leftOut);
  const rows = sheets.rows.map((row) => (leftOut.has(row.place) ? { ...row, ...asLeftOut } : row));
  return { ...reported(report), rows, summary: sheets.summary, columns: [] };
}

const asLeftOut = { status: 'LEFT_OUT', value: undefined, remarks: [] } as const;
const reported = ({ faults, notes, questions }: Report) => ({ faults, notes, questions });

/** Identifies the headings of a table. */
const layoutOf = ({ heading: { cells } }: FoundTable<string>): string | undefined =>
  cells.length > 0 ? createHash('sha256').update(cells.join('\t').trim()).digest('hex').slice(0, 16) : undefined;

class TablesReader<Meaning extends string, Value, Known, Summary> {
  private readonly find;

  constructor(
    private readonly kind: ListKind<Meaning, Value, Known, Summary>,
    private readonly list: ListToRead<Known>,
  ) {
    this.find = tableFinder<Meaning>(kind.name);
  }

  read({ sheets: given, hidden }: Sheets): Reading<Value, Summary> {
    const { kind, list } = this;
    const { known, choices = {} } = list;
    const sheets = given.map(({ name, rows }) => ({ name, rows: kind.reshape?.(rows) ?? rows }));
    const mainSheet =
      sheets.length > 1
        ? this.findMain(sheets.flatMap(({ name, rows }) => this.find(name, rows))).sheet
        : sheets[0]!.name;
    const prefixOf = (sheet: string): string => (sheet === mainSheet ? '' : `${sheet}!`);
    const found = sheets.flatMap(({ name, rows }) => this.find(name, corrected(rows, choices, prefixOf(name))));
    const main = this.findMain(found.filter(({ sheet }) => sheet === mainSheet));
    const layout = layoutOf(main);
    const remembered = list.remembered?.find((one) => one.layout === layout);
    const report = new Report(choices.answers, remembered?.answers);
    const [columns, leftOut] = [choices.columns ?? remembered?.columns, new Set(choices.leftOut)];
    // The choices of columns apply to all tables with the headings of the first.
    const all = found.map((one) =>
      this.decide(
        new ListTable(
          one,
          prefixOf(one.sheet),
          report,
          one === main || (layout && layoutOf(one) === layout) ? columns : [],
          leftOut,
        ),
      ),
    );
    const first = all[found.indexOf(main)]!;
    for (const { sheet, rows } of hidden)
      report.note('HIDDEN', { sheet, count: rows.length, rows: rows.slice(0, 20).join(', ') });
    const tables = this.readable(all, first);
    for (const table of tables) readLines(kind, table, known);
    const taken = tables.flatMap(({ lines }) => lines.filter(({ value }) => value !== undefined));
    const summary = kind.check?.(taken as TakenLine<Meaning, Value>[], known, report);
    return {
      ...reported(report),
      rows: tables.flatMap((table) => this.rowsOf(table, sheets.find(({ name }) => name === table.sheet)!.rows)),
      summary,
      columns: describeColumns(first, (index) => kind.meanings.find((one) => first.columns[one]?.includes(index))),
      hidden,
      layout,
      remembered,
    };
  }

  /** The first table whose headings are known, or else the first that has several rows. */
  private findMain(found: readonly FoundTable<Meaning>[]): FoundTable<Meaning> {
    const isKnown = (one: FoundTable<Meaning>) =>
      one.heading.row > 0 && one.lines.length > 0 && !this.missingIn(this.decide(new ListTable(one, '', new Report())));
    return (found.length > 1 && (found.find(isKnown) ?? found.find(({ lines }) => lines.length > 1))) || found[0]!;
  }

  private decide(table: ListTable<Meaning>): ListTable<Meaning> {
    const { kind, list } = this;
    table.use(table.columns, kind.several);
    if (kind.decide) table.use(kind.decide(table, list.known), kind.several);
    return table;
  }

  private missingIn({ columns }: ListTable<Meaning>): Meaning | undefined {
    return this.kind.needs.find((group) => !group.some((meaning) => columns[meaning]))?.[0];
  }

  /** The tables that are read. All others are named. */
  private readable(all: readonly ListTable<Meaning>[], first: ListTable<Meaning>): ListTable<Meaning>[] {
    const [{ report, title }, meaning] = [first, this.missingIn(first)];
    if (title) report.note('TITLE', { text: title.replaceAll(' \n ', ' · ').slice(0, 300) });
    if (meaning) report.fail('NO_COLUMN', { meaning });
    return all.filter((table) => {
      const { sheet, prefix, heading } = table;
      const isRead = !meaning && !this.missingIn(table) && (prefix === '' || this.kind.readsAllSheets);
      if (!isRead && !meaning) report.note(prefix ? 'OTHER_SHEET' : 'OTHER_TABLE', { sheet, row: heading.row });
      return isRead;
    });
  }

  private rowsOf({ lines, leftOut, heading, columns }: ListTable<Meaning>, inFile: readonly (readonly Cell[])[]) {
    const places = new Set(this.list.choices?.cells?.map(({ cell }) => cell.replace(/[A-Z]+(?=\d+$)/, '')));
    const ofTable = { headings: heading.cells, used: this.kind.meanings.flatMap((one) => columns[one] ?? []) };
    for (const line of leftOut) Object.assign(line, asLeftOut);
    return sortBy([...lines, ...leftOut] as ListLine<Meaning, Value>[], ['row']).flatMap(
      ({ place, row, status, value, remarks, cells }): ListRow<Value> | [] => {
        const isCorrected =
          places.has(place) && cells.some((cell, at) => textIn(cell) !== textIn(inFile[row - 1]![at]));
        if (status === 'TAKEN' && value === undefined) return [];
        return {
          place,
          status,
          value,
          remarks,
          cells,
          ...ofTable,
          original: isCorrected ? inFile[row - 1] : undefined,
        };
      },
    );
  }
}
