import type { Faded } from '../faded';
import type { ListLine, ListTable } from './table';

/** Gives a remark to each taken line with a used cell that is struck through or grey, unless its whole column is so. */
export function doubtFaded<Meaning extends string>(table: ListTable<Meaning>, used: readonly number[], faded: Faded) {
  const taken = table.lines.filter(({ value }) => value !== undefined);
  const isFaded = (line: ListLine<Meaning>, index: number) => faded.get(line.row)?.includes(index);
  const partlyFadedColumns = used.filter((index) => taken.some((line) => line.text(index) && !isFaded(line, index)));
  for (const line of taken) {
    const index = partlyFadedColumns.find((column) => line.text(column) && isFaded(line, column));
    if (index !== undefined) line.doubt('FADED', index);
  }
}
