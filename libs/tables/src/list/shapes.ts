// Rows that are written alike are read alike, so a person who checks one row of each shape has checked the list.
import { maxBy } from 'es-toolkit';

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

/** The words of a column count if they repeat, as units do. Those of names and of long texts don't. */
function findColumnPatterns(texts: readonly string[]): Patterns {
  const fine = texts.map((text) => (text.length > 30 ? 'a' : finePattern(text)));
  const rough = texts.map(roughPattern);
  const count = new Set(fine).size;
  const hasFigures = texts.filter((text) => /^\W*\d/.test(text)).length * 2 > texts.filter(Boolean).length;
  const repeats = hasFigures || (count * 2 <= texts.length && count <= 12);
  return repeats ? { patterns: fine, rough, count } : { patterns: rough, rough, count: 0 };
}

/** The shape of each line, by the patterns of its cells. While there are too many, the most varied column loses its words. */
export function calculateShapes(lines: readonly { text(index: number): string }[], used: readonly number[]): string[] {
  let columns = used.slice(0, 60).map((index) => findColumnPatterns(lines.map((line) => line.text(index))));
  for (;;) {
    const shapes = lines.map((_, index) => columns.map(({ patterns }) => patterns[index]).join('|'));
    const varied = maxBy(columns, ({ count }) => count);
    if (!varied || varied.count < 2 || new Set(shapes).size <= wantedShapes) return shapes;
    columns = columns.map((column) => (column === varied ? { ...column, patterns: column.rough, count: 0 } : column));
  }
}
