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

/** "M" means woman (mujer, mulher) if other cells have "H", and man otherwise. Beside "H" and "F", it is unclear. */
function interpretLetterM(wordsInColumn: ReadonlySet<string>): Sex | undefined {
  const marksMenWithH = ['h', 'hombre', 'homem'].some((word) => wordsInColumn.has(word));
  if (!marksMenWithH) return 'MALE';
  return wordsInColumn.has('f') ? undefined : 'FEMALE';
}
