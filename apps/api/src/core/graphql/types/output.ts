// Makes the types of the API from the shapes of documents.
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
const incomplete: TObject[] = [];

/** The type as Nest takes it. */
export function toOutputType(type: FieldType): object {
  if (Array.isArray(type)) return type.map(toOutputType);
  return KindGuard.IsSchema(type) ? toApiType(type, objectType) : type;
}

/** The API type for documents of this shape. Each shape has one type. */
function objectType(shape: TObject): Type<object> {
  const existingType = objectTypes.get(shape.properties);
  if (existingType) return existingType;
  const type = Object.defineProperty(class {}, 'name', { value: shape.title });
  ObjectType(shape.title!, { description: shape.description ?? '', implements: () => listInterfaces(shape) })(type);
  objectTypes.set(shape.properties, type);
  incomplete.push(shape);
  return type;
}

/** Everything that a document can refer to is a Node. Other ids can only be used in inputs. */
function listInterfaces({ title = '' }: TObject): Interface[] {
  const entity = findEntityType(title);
  return entity ? [Node, ...(entity.is ? [entity.is] : [])] : [];
}

/**
 * Gives the types of all shapes their fields. Call it before the schema is built: which fields are links is known only
 * when all modules have registered their entities.
 */
export function completeObjectTypes(): void {
  // A field can add a further shape to the list.
  for (let shape = incomplete.pop(); shape; shape = incomplete.pop())
    for (const property of Object.keys(shape.properties)) declareProperty(shape, property);
}

function declareProperty(shape: TObject, property: string): void {
  const link = findLink(property);
  const { type, sealed, ...options } = describeProperty(shape, property);
  const prototype = objectType(shape).prototype as object;
  const name = link?.name ?? property;
  const outputType = toOutputType(link ? linkedType(link) : type);
  // A linked thing that does not exist, or that the viewer may not see, is null, or is left out of a list.
  Field(() => outputType, link ? { ...options, nullable: !link.many } : options)(prototype, name);
  if (link ?? sealed) Extensions(link ? { link } : { sealed })(prototype, name);
}

function linkedType({ type, many }: Link): FieldType {
  const { shape } = findEntityType(type)!;
  return many ? [shape] : shape;
}

/** A property of a shape as a field. `says` is about this property, and `description` about the type of its value. */
export function describeProperty(shape: TObject, property: string) {
  const schema: TSchema = shape.properties[property]!;
  return {
    type: schema,
    description: schema.says ?? schema.description ?? '',
    nullable: Boolean(schema.nullable ?? schema.sealed) || !shape.required?.includes(property),
    sealed: schema.sealed ? (true as const) : undefined,
  };
}
