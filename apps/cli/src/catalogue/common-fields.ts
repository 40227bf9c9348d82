// Finds the fields that many events explain in the same words, so that the catalogue explains each of them once.
import { sortBy } from 'es-toolkit';
import { groupBy, type EventDefinition } from '@jointly/kernel';
import { fieldsOf, type FieldSchema } from './schema-in-words';

const fewestUses = 5;

/** Returns the meaning of each common field by its name. Of two meanings for one name, the more frequent is kept. */
export function findCommonMeanings(definitions: readonly EventDefinition[]): ReadonlyMap<string, string> {
  const meanings = definitions
    .flatMap(({ schema }) => fieldsOf(schema as FieldSchema))
    .flatMap(({ name, field }) => (field.says ? [[name, field.says] as const] : []));
  const usesOfEach = [...groupBy(meanings, ([name, meaning]) => `${name} ${meaning}`).values()];
  const common = usesOfEach.filter((uses) => uses.length >= fewestUses);
  return new Map(sortBy(common, ['length']).flat());
}
