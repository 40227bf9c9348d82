import { textIn, type Cell } from '../cell';
import { columnName } from '../choices';
import { writtenDay } from '../day';
import { wordsOf } from '../headings';
import type { ListRow, Remark } from './kind';
import type { ListTable } from './table';

/** Ends the reading of one line. */
export const endOfLine = new Error('The line is not taken.');

/** A meaning, or the index of a column. */
export type At<Meaning> = Meaning | number | undefined;

/** One line of a table while it is read. */
export class ListLine<Meaning extends string, Value = unknown> {
  status: ListRow<Value>['status'] = 'TAKEN';
  value: Value | undefined;
  remarks: Remark[] = [];
  /** It may still be an entry, such as "Total Energy". The kind decides. */
  readonly isTotal: boolean;

  constructor(
    readonly table: ListTable<Meaning>,
    readonly row: number,
    public cells: readonly Cell[],
  ) {
    this.isTotal = looksLikeTotal(cells);
  }

  get place(): string {
    return this.table.prefix + this.row;
  }

  /** For a meaning, the first of its cells that is filled. */
  cell(at: At<Meaning>): Cell {
    return this.cells[this.indexOf(at) ?? -1] ?? '';
  }

  text(at: At<Meaning>): string {
    return textIn(this.cell(at));
  }

  /** The row is taken, and shown before the others. */
  doubt(code: string, at?: At<Meaning>, values: Remark['values'] = {}): void {
    this.remarks.push({ code, values: { ...this.describe(at), ...values } });
  }

  /** The row has to be corrected or left out. A row's reader throws the result. */
  refuse(code: string, at?: At<Meaning>, values?: Remark['values']): Error {
    this.skip(code, at, values);
    this.status = 'WRONG';
    return endOfLine;
  }

  /** The row is no entry, and is listed with this reason. A row's reader throws the result. */
  skip(code: string, at?: At<Meaning>, values?: Remark['values']): Error {
    [this.status, this.value, this.remarks] = ['SKIPPED', undefined, []];
    this.doubt(code, at, values);
    return endOfLine;
  }

  /** The answer to a question about the whole list, with this cell as the example. Without one, the row is refused. */
  ask<Option extends string>(code: string, options: readonly Option[], at?: At<Meaning>, proposed?: Option): Option {
    return this.table.report.require(code, options, { row: this.place, ...this.describe(at) }, proposed);
  }

  private indexOf(at: At<Meaning>): number | undefined {
    if (typeof at !== 'string') return at;
    const indexes = this.table.columns[at];
    return indexes?.find((index) => textIn(this.cells[index]) !== '') ?? indexes?.[0];
  }

  private describe(at: At<Meaning>): Remark['values'] {
    const index = this.indexOf(at);
    if (index === undefined) return { column: '', heading: '', text: '' };
    return { column: columnName(index), heading: this.table.headingOf(index), text: this.text(index).slice(0, 60) };
  }
}

const totalWords =
  /^(?:(?:grand|sub|sous|gran) ?)?(?:total|totals|totaux|totales?|totaal|sum|summe|somme|suma|soma|gesamt)(?=$|\P{L})/u;

/**
 * Whether the only text of a row begins with one of `totalWords`. If the row also has a day, nothing may follow the word,
 * because "Total Repairs" is then an enterprise.
 */
function looksLikeTotal(cells: readonly Cell[]): boolean {
  const [text, another] = cells
    .map(String)
    .filter((cell) => /\p{L}/u.test(cell))
    .slice(0, 2)
    .map(wordsOf);
  if (!text || another || !totalWords.test(text)) return false;
  return text.replace(totalWords, '') === '' || !cells.some((cell) => typeof cell === 'string' && writtenDay(cell));
}
