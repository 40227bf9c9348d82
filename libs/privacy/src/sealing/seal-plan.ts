// Finds the personal fields in an event's schema. They have to be sealed.
import type { TSchema } from '@sinclair/typebox';
import { checkOf, NamedError, type EventDefinition, type JsonObject, type JsonValue } from '@jointly/kernel';

/** Thrown when a schema marks a field as personal where it can't be sealed, or does not say whose data it is. */
export class UnsealableSchema extends NamedError {
  constructor(type: string, path: string, reason: string) {
    super(`${type}${path} can't be sealed: ${reason}.`);
  }
}

/** Replaces a plain value by its sealed field. */
type Seal = (value: JsonValue, subject: string, path: string) => JsonObject;

/**
 * Returns a value with the personal fields in it sealed. `outerObjects` are the objects that contain the value, the
 * outermost first. One of them holds the id of the subject, the person or enterprise whose data it is.
 */
type Step = (value: JsonValue, path: string, outerObjects: readonly JsonObject[], seal: Seal) => JsonValue;

type Plan = (data: JsonObject, seal: Seal) => JsonObject;

/**
 * Compiles the schema of an event into a function that seals its data; undefined when nothing in it is personal. Paths
 * are JSON pointers. The id of the subject is looked up beside the field first, then in the surrounding objects.
 * @throws UnsealableSchema
 */
export function sealPlan({ type, schema }: EventDefinition): Plan | undefined {
  const step = compile(type, schema, '', []);
  if (!step) return undefined;
  return (data, seal) => step(data, '', [], seal) as JsonObject;
}

/**
 * Returns the step that seals values of this schema, or undefined if they hold nothing personal.
 * @param type the event's type, for error messages
 * @param outerSchemas the schemas of the surrounding objects, the outermost first
 */
function compile(type: string, schema: TSchema, path: string, outerSchemas: readonly TSchema[]): Step | undefined {
  if (schema['sealed'] === 'personal') return compileField(type, schema, path, outerSchemas);
  if (schema['type'] === 'object' && schema['properties']) return compileObject(type, schema, path, outerSchemas);
  if (schema['type'] === 'array' && isSchema(schema['items']))
    return compileArray(type, schema['items'], path, outerSchemas);
  if (Array.isArray(schema['anyOf'])) return compileUnion(type, schema['anyOf'] as TSchema[], path, outerSchemas);
  if (holdsMark(schema))
    throw new UnsealableSchema(type, path, 'only objects, arrays and unions of them may hold a personal field');
  return undefined;
}

function compileField(type: string, schema: TSchema, path: string, outerSchemas: readonly TSchema[]): Step {
  // The schema names the field that holds the subject's id. The nearest object with such a field counts.
  const subjectField = String(schema['subject']);
  const depth = outerSchemas.findLastIndex((object) => subjectField in (object['properties'] as object));
  if (depth < 0)
    throw new UnsealableSchema(type, path, `no field "${subjectField}" beside or around it says whose it is`);
  return (value, valuePath, outerObjects, seal) => {
    const subjectId = outerObjects[depth]?.[subjectField];
    if (typeof subjectId !== 'string') throw new UnsealableSchema(type, valuePath, `its "${subjectField}" is missing`);
    return seal(value, subjectId, valuePath);
  };
}

function compileObject(
  type: string,
  schema: TSchema,
  path: string,
  outerSchemas: readonly TSchema[],
): Step | undefined {
  const properties = Object.entries(schema['properties'] as Record<string, TSchema>);
  const steps = properties.flatMap(([name, property]) => {
    const step = compile(type, property, `${path}/${name}`, [...outerSchemas, schema]);
    return step ? [{ name, step }] : [];
  });
  if (steps.length === 0) return undefined;
  return (value, valuePath, outerObjects, seal) => {
    const object = value as JsonObject;
    const sealedObject: Record<string, JsonValue> = { ...object };
    for (const { name, step } of steps) {
      const inner = object[name];
      if (inner !== undefined)
        sealedObject[name] = step(inner, `${valuePath}/${name}`, [...outerObjects, object], seal);
    }
    return sealedObject;
  };
}

function compileArray(type: string, items: TSchema, path: string, outerSchemas: readonly TSchema[]): Step | undefined {
  const step = compile(type, items, `${path}/*`, outerSchemas);
  if (!step) return undefined;
  return (value, valuePath, outerObjects, seal) => {
    const array = value as readonly JsonValue[];
    return array.map((item, index) => step(item, `${valuePath}/${index}`, outerObjects, seal));
  };
}

/**
 * Returns the step for a union. Only the variants with personal fields are tried. So a value that also fits a variant
 * without any is still sealed.
 */
function compileUnion(
  type: string,
  variants: TSchema[],
  path: string,
  outerSchemas: readonly TSchema[],
): Step | undefined {
  const steps = variants.flatMap((variant) => {
    const step = compile(type, variant, path, outerSchemas);
    return step ? [{ step, variant }] : [];
  });
  if (steps.length === 0) return undefined;
  return (value, valuePath, outerObjects, seal) => {
    const fitting = steps.find(({ variant }) => checkOf(variant).Check(value));
    return fitting ? fitting.step(value, valuePath, outerObjects, seal) : value;
  };
}

const isSchema = (value: unknown): value is TSchema =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Whether a schema marks a field as personal, at any depth. If `compile` missed a mark without an error, personal data
 * would be written unsealed.
 */
function holdsMark(schema: unknown): boolean {
  if (typeof schema !== 'object' || schema === null) return false;
  if ('sealed' in schema && schema.sealed === 'personal') return true;
  return Object.values(schema).some((inner) => holdsMark(inner));
}
