// Makes the GraphQL object types of the API. A "shape" is the TypeBox schema of a document in a read model. Each shape
// gets a generated class, to which Nest's `@ObjectType()` and `@Field()` are applied as functions.
import { orThrow } from '@jointly/kernel';
import type { Type } from '@nestjs/common';
import { Extensions, Field, ObjectType } from '@nestjs/graphql';
import { KindGuard, type TObject, type TProperties, type TSchema } from '@sinclair/typebox';
import { findEntityType } from '../../entities/entity-registry';
import { Node, type Interface } from './interfaces';
import { findLink, type Link } from './links';
import { toApiType } from './schema-types';

/** A shape or another schema, or a class, a scalar or an enum of the API. In brackets, a list of them. */
export type FieldType = object;

/** Keyed by the shape's `properties`, which are the same object wherever the shape is used. */
const objectTypes = new Map<TProperties, Type<object>>();

/** The shapes whose types have no fields yet. */
const shapesWithoutFields: TObject[] = [];

/** Converts a schema to the class, scalar or enum that Nest needs. Any other type is returned as it is. */
export function toOutputType(type: FieldType): object {
  if (Array.isArray(type)) return type.map(toOutputType);
  return KindGuard.IsSchema(type) ? toApiType(type, objectType) : type;
}

/** The API type for documents of this shape. Each shape has one type. */
function objectType(shape: TObject): Type<object> {
  const existingType = objectTypes.get(shape.properties);
  if (existingType) return existingType;
  const name = orThrow(shape.title, 'the title of a shape');
  const type = Object.defineProperty(class {}, 'name', { value: name });
  ObjectType(name, { description: shape.description ?? '', implements: () => listInterfaces(shape) })(type);
  objectTypes.set(shape.properties, type);
  shapesWithoutFields.push(shape);
  return type;
}

/** Lists the interfaces of a shape's type. Only registered entities have any, and each of them is a `Node`. */
function listInterfaces({ title = '' }: TObject): Interface[] {
  const entity = findEntityType(title);
  if (!entity) return [];
  return entity.is ? [Node, entity.is] : [Node];
}

/**
 * Gives the types of all shapes their fields. Call it before the schema is built: which fields are links is known only
 * when all modules have registered their entities.
 */
export function completeObjectTypes(): void {
  // A field can add a further shape to the list.
  let shape = shapesWithoutFields.pop();
  while (shape) {
    for (const property of Object.keys(shape.properties)) declareProperty(shape, property);
    shape = shapesWithoutFields.pop();
  }
}

function declareProperty(shape: TObject, property: string): void {
  const link = findLink(property);
  const { type, sealed, ...options } = describeProperty(shape, property);
  const prototype = objectType(shape).prototype as object;
  const name = link?.name ?? property;
  const outputType = toOutputType(link ? linkedType(link) : type);
  // A linked thing that does not exist, or that the viewer may not see, is null, or is left out of a list.
  Field(() => outputType, link ? { ...options, nullable: !link.many } : options)(prototype, name);
  if (link) Extensions({ link })(prototype, name);
  else if (sealed) Extensions({ sealed })(prototype, name);
}

function linkedType({ type, many }: Link): FieldType {
  const { shape } = orThrow(findEntityType(type), `the entity ${type}`);
  return many ? [shape] : shape;
}

/** A property of a shape as a field. `says` is about this property, and `description` about the type of its value. */
export function describeProperty(shape: TObject, property: string) {
  const schema: TSchema = orThrow(shape.properties[property], `the property ${property}`);
  const isOptional = !shape.required?.includes(property);
  // A sealed value is encrypted, and is null once it was erased.
  const mayBeNull = Boolean(schema.nullable ?? schema.sealed);
  return {
    type: schema,
    description: schema.says ?? schema.description ?? '',
    nullable: mayBeNull || isOptional,
    sealed: schema.sealed ? (true as const) : undefined,
  };
}
