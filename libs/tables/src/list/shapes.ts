// Calculates the "shape" of each row of a list: the patterns of its cells, such as "a|9x9g|9" for "Oats", "6 x 500 g"
// and "2.50". Rows that are written alike are read alike, so a person who checks one row of each shape has checked the
// list. A fine pattern keeps the words of a cell, and a rough pattern only tells figures from words.
import { maxBy, memoize } from 'es-toolkit';

/** About as many shapes as a person looks at. */
const wantedShapes = 50;

/** Returns "" for an empty cell or a dash, "-9" for a negative figure, "9" for another figure, and "a" for words. */
function roughPattern(text: string): string {
  if (/^[-–—]?$/.test(text)) return '';
  if (/^[-−(]\P{L}+$|^\P{L}+-$/u.test(text)) return '-9';
  return /^\P{L}+$/u.test(text) ? '9' : 'a';
}

/** "6 x 500 g" and "12x1,5g" are both "9x9g". */
const finePattern = (text: string): string =>
  text
    .toLowerCase()
    .replace(/\d+(?:[ .,'’]\d+)*/g, '9')
    .replaceAll(' ', '');

interface Patterns {
  readonly patterns: readonly string[];
  readonly rough: readonly string[];
  /** The number of different fine patterns, or 0 if the column uses its rough ones. */
  readonly count: number;
}

/**
 * Returns the patterns of a column's cells. The fine patterns are used if most cells begin with a figure, or if the
 * words repeat, as units do. Other columns, such as those of names, use the rough patterns.
 */
function findColumnPatterns(texts: readonly string[]): Patterns {
  const fine = texts.map(memoize((text: string) => (text.length > 30 ? 'a' : finePattern(text))));
  const rough = texts.map(roughPattern);
  const count = new Set(fine).size;
  const hasFigures = texts.filter((text) => /^\W*\d/.test(text)).length * 2 > texts.filter(Boolean).length;
  const usesFinePatterns = hasFigures || (count * 2 <= texts.length && count <= 12);
  return usesFinePatterns ? { patterns: fine, rough, count } : { patterns: rough, rough, count: 0 };
}

/**
 * Returns the shape of each line. While there are too many different shapes, the column with the most fine patterns
 * switches to its rough patterns.
 * @param used the indexes of the columns that are read
 */
export function calculateShapes(lines: readonly { text(index: number): string }[], used: readonly number[]): string[] {
  let columns = used.slice(0, 60).map((index) => findColumnPatterns(lines.map((line) => line.text(index))));
  const shapeAt = (index: number) => columns.map(({ patterns }) => patterns[index]).join('|');
  const hasTooManyShapes = () => {
    const shapes = new Set<string>();
    return lines.some((_, index) => shapes.add(shapeAt(index)).size > wantedShapes);
  };
  for (;;) {
    const mostVariedColumn = maxBy(columns, ({ count }) => count);
    if (!mostVariedColumn || mostVariedColumn.count < 2 || !hasTooManyShapes()) break;
    columns = columns.map((column) =>
      column === mostVariedColumn ? { ...column, patterns: column.rough, count: 0 } : column,
    );
  }
  return lines.map((_, index) => shapeAt(index));
}
