import type { Faded } from '../faded';
import type { ListLine, ListTable } from './table';

/**
 * Adds a warning to each imported line that has a "faded" cell, which is struck through or grey. People mark outdated
 * entries in this way. A column in which all filled cells are faded is ignored.
 * @param used the indexes of the columns that are read
 */
export function doubtFaded<Meaning extends string>(table: ListTable<Meaning>, used: readonly number[], faded: Faded) {
  const takenLines = table.lines.filter(({ value }) => value !== undefined);
  const isFaded = (line: ListLine<Meaning>, index: number) => faded.get(line.row)?.includes(index);
  const partlyFadedColumns = used.filter((index) =>
    takenLines.some((line) => line.text(index) && !isFaded(line, index)),
  );
  for (const line of takenLines) {
    const index = partlyFadedColumns.find((column) => line.text(column) && isFaded(line, column));
    if (index !== undefined) line.doubt('FADED', index);
  }
}
