import { hash } from 'node:crypto';
import type { Cell } from '../cell';
import type { FoundTable } from './find-tables';

/** Returns the "layout" of a row of headings: a hash of their texts and positions. It is undefined for no cells. */
export const layoutOfCells = (cells: readonly Cell[]): string | undefined =>
  cells.length > 0 ? hash('sha256', cells.join('\t').trimEnd()).slice(0, 16) : undefined;

/** Identifies the headings of a table, and the columns in which they stand. */
export const hashLayout = ({ heading }: FoundTable<string>): string | undefined => layoutOfCells(heading.cells);

export const haveSameHeadings = (first: FoundTable<string>, second: FoundTable<string>): boolean =>
  first === second || (hashLayout(first) !== undefined && hashLayout(first) === hashLayout(second));
