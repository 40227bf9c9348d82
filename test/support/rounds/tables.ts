// Reads a folder of tables, and compares rows with those that it expects.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'papaparse';
import { Decimal } from '@jointly/kernel';

/** An empty cell means that the value is absent. */
export type Row = Readonly<Record<string, string>>;
export type Tables = (name: string, where?: Row) => Row[];

export function tablesIn(folder: string): Tables {
  const read = new Map<string, Row[]>();
  return (name, where = {}) => {
    if (!read.has(name)) {
      const text = readFileSync(join(folder, `${name}.csv`), 'utf8');
      read.set(name, parse<Row>(text, { header: true, skipEmptyLines: true, delimiter: ',' }).data);
    }
    return read.get(name)!.filter((row) => Object.entries(where).every(([column, value]) => row[column] === value));
  };
}

/** Figures are compared by their value, so "4.50" equals "4.5". */
const plain = (cell: string | undefined = ''): string =>
  /^-?\d+(\.\d+)?$/.test(cell) ? new Decimal(cell).toFixed() : cell;

/** The rows that only one side has, in all the columns of the expected table. Their order does not matter. */
export function differences(expected: readonly Row[], found: readonly Row[]): string[] {
  const columns = Object.keys(expected[0] ?? found[0] ?? {});
  const counts = new Map<string, number>();
  for (const [rows, sign] of [
    [expected, 1],
    [found, -1],
  ] as const)
    for (const row of rows) {
      const text = columns.map((column) => plain(row[column])).join(',');
      counts.set(text, (counts.get(text) ?? 0) + sign);
    }
  return [...counts].flatMap(([text, count]) => (count === 0 ? [] : `${count > 0 ? 'expected' : 'found   '} ${text}`));
}
