// Reads a few fields of many documents. That takes a fraction of the time of parsing them whole.
import { sql } from 'kysely';

/** Selects two fields or more, as one list in JSON. */
export const selectFields = (names: readonly string[]) =>
  sql<string>`json_extract(document, ${sql.join(names.map((name) => sql.lit(`$.${name}`)))})`;

/** Turns the JSON list from `selectFields` into an object. A field that the document lacks is null. */
export function parseFields<Fields>(names: readonly (keyof Fields)[], selected: string): Fields {
  const values = JSON.parse(selected) as Fields[keyof Fields][];
  const fields: Partial<Fields> = {};
  for (const [index, name] of names.entries()) fields[name] = values[index];
  return fields as Fields;
}
