// Reads the sex of people in lists of members.
import { wordsOf } from '@jointly/tables';

export type Sex = 'FEMALE' | 'MALE';

/** The words and titles in English, French, Spanish, Portuguese, Amharic and Swahili, as `wordsOf` returns them. */
const words: Readonly<Record<Sex, readonly string[]>> = {
  FEMALE: [
    ...['f', 'fem', 'female', 'w', 'woman', 'women', 'girl', 'lady', 'mrs', 'ms', 'miss'],
    ...['femme', 'feminin', 'feminine', 'femelle', 'fille', 'dame', 'madame', 'mademoiselle', 'mme', 'mlle', 'melle'],
    ...['mujer', 'muj', 'femenino', 'femenina', 'hembra', 'sra', 'senora', 'srta', 'senorita', 'dona'],
    ...['mulher', 'feminino', 'feminina', 'senhora', 'senhorita', 'menina'],
    ...[
      'ሴት',
      'ሴ',
      'ወ ሮ',
      'ወይዘሮ',
      'ወ ሪት',
      'ወ ት',
      'ወይዘሪት',
      'w ro',
      'w o',
      'w rt',
      'w t',
      'woizero',
      'weizero',
      'weyzero',
    ],
    ...['mwanamke', 'ke'],
  ],
  MALE: [
    ...['m', 'male', 'man', 'men', 'boy', 'mr', 'mister'],
    ...['h', 'homme', 'masculin', 'masculine', 'masc', 'garcon', 'monsieur'],
    ...['hombre', 'hom', 'masculino', 'varon', 'sr', 'senor', 'don'],
    ...['homem', 'senhor', 'menino'],
    ...['ወንድ', 'ወ', 'አቶ', 'ato'],
    ...['mwanaume', 'mwanamume', 'me'],
  ],
};

const known = new Map(
  Object.entries(words).flatMap(([sex, ofSex]) => ofSex.map((word) => [word, sex as Sex] as const)),
);

/**
 * Returns a function that reads a cell of this column. It returns undefined for a text that it does not know. "M" means
 * woman (mujer, mulher) if other cells have "H", and man otherwise. If others have "F" too, "M" is not clear.
 */
export function sexReader(column: readonly string[]): (text: string) => Sex | undefined {
  const found = new Set(column.map(wordsOf));
  const hasHombres = ['h', 'hombre', 'homem'].some((word) => found.has(word));
  const meaningOfM = !hasHombres ? 'MALE' : found.has('f') ? undefined : 'FEMALE';
  return (text) => (wordsOf(text) === 'm' ? meaningOfM : known.get(wordsOf(text)));
}
