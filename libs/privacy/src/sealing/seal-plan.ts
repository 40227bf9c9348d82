// Finds the personal fields in an event's schema. They have to be sealed.
import type { TSchema } from '@sinclair/typebox';
import { checkOf, NamedError, type EventDefinition, type JsonObject, type JsonValue } from '@jointly/kernel';

/** Thrown when a schema marks a field as personal where it can't be sealed, or does not say whose data it is. */
export class UnsealableSchema extends NamedError {
  constructor(type: string, path: string, why: string) {
    super(`${type}${path} can't be sealed: ${why}.`);
  }
}

/** Replaces a plain value by its sealed field. */
type Seal = (value: JsonValue, subject: string, path: string) => JsonObject;

/**
 * Walks through data along its schema. Values without personal data are returned unchanged. `scopes` are the
 * surrounding objects.
 */
type Step = (value: JsonValue, path: string, scopes: readonly JsonObject[], seal: Seal) => JsonValue;

type Plan = (data: JsonObject, seal: Seal) => JsonObject;

/**
 * Compiles the schema of an event into a function that seals its data; undefined when nothing in it is personal. Paths
 * are JSON pointers. The id of the subject is looked up beside the field first, then in the surrounding objects.
 * @throws UnsealableSchema
 */
export function sealPlan({ type, schema }: EventDefinition): Plan | undefined {
  const step = compile(type, schema, '', []);
  return step && ((data, seal) => step(data, '', [], seal) as JsonObject);
}

function compile(type: string, schema: TSchema, path: string, outer: readonly TSchema[]): Step | undefined {
  if (schema['sealed'] === 'personal') return sealField(type, schema, path, outer);
  if (schema['type'] === 'object' && schema['properties']) return compileObject(type, schema, path, outer);
  if (schema['type'] === 'array' && isSchema(schema['items'])) return compileArray(type, schema['items'], path, outer);
  if (Array.isArray(schema['anyOf'])) return compileUnion(type, schema['anyOf'] as TSchema[], path, outer);
  if (holdsMark(schema))
    throw new UnsealableSchema(type, path, 'only objects, arrays and unions of them may hold a personal field');
  return undefined;
}

function sealField(type: string, schema: TSchema, path: string, outer: readonly TSchema[]): Step {
  const subject = String(schema['subject']);
  const depth = outer.findLastIndex((object) => subject in (object['properties'] as object));
  if (depth < 0) throw new UnsealableSchema(type, path, `no field "${subject}" beside or around it says whose it is`);
  return (value, at, scopes, seal) => {
    const subjectId = scopes[depth]?.[subject];
    if (typeof subjectId !== 'string') throw new UnsealableSchema(type, at, `its "${subject}" is missing`);
    return seal(value, subjectId, at);
  };
}

function compileObject(type: string, schema: TSchema, path: string, outer: readonly TSchema[]): Step | undefined {
  const properties = Object.entries(schema['properties'] as Record<string, TSchema>);
  const steps = properties.flatMap(([name, property]) => {
    const step = compile(type, property, `${path}/${name}`, [...outer, schema]);
    return step ? [{ name, step }] : [];
  });
  if (steps.length === 0) return undefined;
  return (value, at, scopes, seal) => {
    const object = value as JsonObject;
    const sealedObject: Record<string, JsonValue> = { ...object };
    for (const { name, step } of steps) {
      const inner = object[name];
      if (inner !== undefined) sealedObject[name] = step(inner, `${at}/${name}`, [...scopes, object], seal);
    }
    return sealedObject;
  };
}

function compileArray(type: string, items: TSchema, path: string, outer: readonly TSchema[]): Step | undefined {
  const step = compile(type, items, `${path}/*`, outer);
  return (
    step &&
    ((value, at, scopes, seal) =>
      (value as readonly JsonValue[]).map((item, index) => step(item, `${at}/${index}`, scopes, seal)))
  );
}

/** If the value fits several variants, one that seals comes first, so that personal data is never left unsealed. */
function compileUnion(type: string, variants: TSchema[], path: string, outer: readonly TSchema[]): Step | undefined {
  const steps = variants.flatMap((variant) => {
    const step = compile(type, variant, path, outer);
    return step ? [{ step, variant }] : [];
  });
  if (steps.length === 0) return undefined;
  return (value, at, scopes, seal) => {
    const fitting = steps.find(({ variant }) => checkOf(variant).Check(value));
    return fitting ? fitting.step(value, at, scopes, seal) : value;
  };
}

const isSchema = (value: unknown): value is TSchema =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Whether a schema marks a field as personal, at any depth. If `compile` missed a mark without an error, personal data
 * would be written unsealed.
 */
const holdsMark = (schema: unknown): boolean =>
  typeof schema === 'object' &&
  schema !== null &&
  (('sealed' in schema && schema.sealed === 'personal') || Object.values(schema).some((inner) => holdsMark(inner)));
