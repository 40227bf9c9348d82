// Reads the sex of people in lists of members.
import { headingsOf } from '@jointly/languages';
import { wordsOf } from '@jointly/tables';

export type Sex = 'FEMALE' | 'MALE';

/**
 * Returns a function that reads a cell of this column. It returns undefined for a text that it does not know. "M" means
 * woman (mujer, mulher) if other cells have "H", and man otherwise. If others have "F" too, "M" is not clear.
 */
export function sexReader(column: readonly string[]): (text: string) => Sex | undefined {
  const known = new Map(headingsOf('sexes').map(({ text, meaning }) => [wordsOf(text), meaning as Sex]));
  const found = new Set(column.map(wordsOf));
  const hasHombres = ['h', 'hombre', 'homem'].some((word) => found.has(word));
  const meaningOfM = !hasHombres ? 'MALE' : found.has('f') ? undefined : 'FEMALE';
  return (text) => (wordsOf(text) === 'm' ? meaningOfM : known.get(wordsOf(text)));
}
