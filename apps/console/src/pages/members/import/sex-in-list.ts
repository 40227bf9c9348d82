// Reads the sex of people in lists of members.
import { readListHeadings } from '@jointly/languages';
import { wordsOf } from '@jointly/tables';

export type Sex = 'FEMALE' | 'MALE';

/** Returns a function that reads a cell of this column. That function returns undefined for an unknown text. */
export function sexReader(column: readonly string[]): (text: string) => Sex | undefined {
  const sexByWord = new Map(readListHeadings('sexes').map(({ text, meaning }) => [wordsOf(text), meaning as Sex]));
  const meaningOfM = interpretLetterM(new Set(column.map(wordsOf)));
  return (text) => (wordsOf(text) === 'm' ? meaningOfM : sexByWord.get(wordsOf(text)));
}

/**
 * Returns what the letter "M" means in a column. It usually means male. If other cells have "H" (hombre, homem), it
 * means female (mujer, mulher). If the column has both "H" and "F", the meaning is unclear, and the result is
 * undefined.
 */
function interpretLetterM(wordsInColumn: ReadonlySet<string>): Sex | undefined {
  const marksMenWithH = ['h', 'hombre', 'homem'].some((word) => wordsInColumn.has(word));
  if (!marksMenWithH) return 'MALE';
  return wordsInColumn.has('f') ? undefined : 'FEMALE';
}
