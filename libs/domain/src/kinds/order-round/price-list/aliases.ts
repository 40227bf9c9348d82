// An article is found by its code, or by an alias such as its number in the supplier's file.
import { isPlainObject, mapValues } from 'es-toolkit';
import { oncePerState } from '@jointly/kernel';
import type { Articles } from './price-list';

/** Maps each alias to its article's code, once for each price list. An alias that is an article's code is left out. */
const codesByAlias = oncePerState((articles: Articles) => {
  const pairs = [...articles.values()].flatMap(({ code, aliases = [] }) =>
    aliases.map((alias) => [alias, code] as const),
  );
  return new Map(pairs.filter(([alias]) => !articles.has(alias)));
});

/** The code of the article that has this alias. Any other text is returned as it is. */
export const resolveArticleCode = (articles: Articles, codeOrAlias: string): string =>
  codesByAlias(articles).get(codeOrAlias) ?? codeOrAlias;

/** The fields of an input that name articles. */
const namingFields = new Set(['article', 'roundUp', 'basedOn', 'accepts']);

/** Replaces aliases by codes in a command's input, at any depth. Returns the same object if the input has no alias. */
export function withCodes<Input>(articles: Articles, input: Input): Input {
  if (codesByAlias(articles).size === 0) return input;
  let hasAlias = false;
  const resolve = (value: unknown, field: string): unknown => {
    if (Array.isArray(value)) return value.map((element) => resolve(element, field));
    if (isPlainObject(value)) return mapValues(value, (fieldValue, name) => resolve(fieldValue, String(name)));
    if (typeof value !== 'string' || !namingFields.has(field)) return value;
    hasAlias ||= resolveArticleCode(articles, value) !== value;
    return resolveArticleCode(articles, value);
  };
  const resolved = resolve(input, '') as Input;
  return hasAlias ? resolved : input;
}
