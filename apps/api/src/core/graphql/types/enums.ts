// Makes the enums of the API.
import { registerEnumType } from '@nestjs/graphql';
import { mapValues } from 'es-toolkit';
import { getOrAdd, type WordList } from '@jointly/kernel';

/** Makes an enum of the API from words of the domain. */
export function enumType<const Word extends string>(
  name: string,
  description: string,
  words: Readonly<Record<Word, string>>,
): { readonly [W in Word]: W } {
  const values = Object.fromEntries(Object.keys(words).map((word) => [word, word])) as { [W in Word]: W };
  const valuesMap = mapValues(words, (text) => ({ description: text }));
  registerEnumType(values, {
    name,
    description,
    valuesMap: valuesMap as Partial<Record<Word, { description: string }>>,
  });
  return values;
}

const enums = new Map<object, object>();

/** The enum for a word list of the domain. The same enum is used everywhere. */
export function toEnum<Word extends string>({
  title,
  description,
  words,
}: WordList<Word>): { readonly [W in Word]: W } {
  return getOrAdd(enums, words, () => enumType(title, description, words)) as { readonly [W in Word]: W };
}
