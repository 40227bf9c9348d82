// Writes docs/event-schemas.json.
import { mapValues, sortBy } from 'es-toolkit';
import { eventPlaceSchema, eventContentSchema, sealedFieldSchema, type EventDefinition } from '@jointly/kernel';
import { parsePatternChoices } from './schema-in-words';

/** The keywords of JSON Schema. Other properties of our schemas are for people and are left out. */
const keywords = new Set(
  'type const pattern format minLength maxLength minimum maximum minItems maxItems uniqueItems items anyOf required additionalProperties'.split(
    ' ',
  ),
);

const about = `What an event's leaf is made of, [place, rest]: any validator of JSON Schema takes this file as it is. Patterns are \
those of ECMAScript with the flag u, and lengths count code points. "of", "opens" and formats are for \
readers: reference/log-format.md explains them.`;

/**
 * One JSON Schema for all events in the form that the log stores. The data of each event type and version is one of its
 * definitions. `earlier` are the definitions of versions that only existing logs contain.
 */
export const eventSchemas = (
  definitions: readonly EventDefinition[],
  earlier: Readonly<Record<string, unknown>> = {},
) => {
  const currentSchemas = definitions.map(
    ({ type, version, schema }) => [`${type}.v${version}`, toStoredSchema(schema)] as const,
  );
  const unsorted = Object.entries({ ...earlier, ...Object.fromEntries(currentSchemas) });
  // They are sorted by name, so that two branches which each add an event change different lines of the file.
  const data = Object.fromEntries(sortBy(unsorted, [([name]) => name]));
  return {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    $comment: about,
    type: 'array',
    prefixItems: [
      toStoredSchema(eventPlaceSchema),
      { allOf: [toStoredSchema(eventContentSchema), { anyOf: Object.keys(data).map(schemaOfEventType) }] },
    ],
    items: false,
    minItems: 2,
    $defs: { SealedField: toStoredSchema(sealedFieldSchema), ...data } as Readonly<Record<string, unknown>>,
  };
};

function schemaOfEventType(name: string) {
  const [type, version] = name.split('.v');
  return {
    properties: { type: { const: type }, schemaVersion: { const: Number(version) }, data: { $ref: `#/$defs/${name}` } },
  };
}

/** The parts of a schema that this file reads. */
interface Parts {
  readonly sealed?: string;
  readonly subject?: string;
  readonly properties?: object;
  readonly patternProperties?: object;
}

/**
 * Converts one of our schemas into standard JSON Schema for the form that the log stores. A sealed (encrypted) field
 * becomes a reference to `SealedField` with two notes for readers. `opens` is the schema of the decrypted value. `of`
 * is the neighbouring field that names the person or enterprise whose key encrypts the value.
 */
function toStoredSchema(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(toStoredSchema);
  if (typeof schema !== 'object' || schema === null) return schema;
  const { sealed, subject, properties, patternProperties, ...rest } = schema as Parts;
  const choices = parsePatternChoices((rest as { readonly pattern?: string }).pattern);
  // A pattern such as "^(IN|OUT)$" is written as a list of its words.
  if (choices) return { enum: choices };
  const standardKeywords = Object.entries(rest).filter(([keyword]) => keywords.has(keyword));
  const plain = {
    ...Object.fromEntries(standardKeywords.map(([keyword, value]) => [keyword, toStoredSchema(value)])),
    ...(properties !== undefined && { properties: mapValues(properties, toStoredSchema) }),
    ...(patternProperties !== undefined && { patternProperties: mapValues(patternProperties, toStoredSchema) }),
  };
  return sealed === undefined ? plain : { $ref: '#/$defs/SealedField', of: subject, opens: plain };
}
