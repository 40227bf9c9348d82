// Rows that are written alike are read alike, so a person who checks one row of each shape has checked the list.
import { maxBy } from 'es-toolkit';

/** About as many shapes as a person looks at. */
const wantedShapes = 50;

/** Only whether a cell is empty, a figure with or without a sign, or something else. */
const roughPattern = (text: string): string =>
  /^[-–—]?$/.test(text) ? '' : /^[-−(]\P{L}+$|^\P{L}+-$/u.test(text) ? '-9' : /^\P{L}+$/u.test(text) ? '9' : 'a';

/** "6 x 500 g" and "12x1,5g" are both "9x9g". */
const finePattern = (text: string): string =>
  text
    .toLowerCase()
    .replace(/\d+(?:[ .,'’]\d+)*/g, '9')
    .replaceAll(' ', '');

interface Patterns {
  readonly patterns: readonly string[];
  readonly rough: readonly string[];
  readonly count: number;
}

/** The words of a column count if they repeat, as units do. Those of names and of long texts don't. */
function patternsIn(texts: readonly string[]): Patterns {
  const fine = texts.map((text) => (text.length > 30 ? 'a' : finePattern(text)));
  const rough = texts.map(roughPattern);
  const count = new Set(fine).size;
  const hasFigures = texts.filter((text) => /^\W*\d/.test(text)).length * 2 > texts.filter(Boolean).length;
  const repeats = hasFigures || (count * 2 <= texts.length && count <= 12);
  return repeats ? { patterns: fine, rough, count } : { patterns: rough, rough, count: 0 };
}

/** The shape of each line, by the patterns of its cells. While there are too many, the most varied column loses its words. */
export function shapesOf(lines: readonly { text(index: number): string }[], used: readonly number[]): string[] {
  let columns = used.slice(0, 60).map((index) => patternsIn(lines.map((line) => line.text(index))));
  for (;;) {
    const shapes = lines.map((_, at) => columns.map(({ patterns }) => patterns[at]).join('|'));
    const varied = maxBy(columns, ({ count }) => count);
    if (!varied || varied.count < 2 || new Set(shapes).size <= wantedShapes) return shapes;
    columns = columns.map((column) => (column === varied ? { ...column, patterns: column.rough, count: 0 } : column));
  }
}
