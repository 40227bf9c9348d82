// Finds the fields that many events explain in the same words, so that the catalogue explains each of them once.
import { sortBy } from 'es-toolkit';
import { groupBy, type EventDefinition } from '@jointly/kernel';
import { fieldsOf, type FieldSchema } from './schema-in-words';

const fewestUses = 5;

/** Returns the meaning of each common field by its name. Of two meanings for one name, the more frequent is kept. */
export function findCommonMeanings(definitions: readonly EventDefinition[]): ReadonlyMap<string, string> {
  const fields = definitions.flatMap(({ schema }) => fieldsOf(schema as FieldSchema));
  const uses = fields.flatMap(({ name, field }) => (field.says ? { name, meaning: field.says } : []));
  const groups = [...groupBy(uses, ({ name, meaning }) => `${name} ${meaning}`).values()];
  const commonGroups = groups.filter((group) => group.length >= fewestUses);
  // A later entry of a map replaces an earlier one.
  const rarestFirst = sortBy(commonGroups, ['length']).flat();
  return new Map(rarestFirst.map(({ name, meaning }) => [name, meaning]));
}
