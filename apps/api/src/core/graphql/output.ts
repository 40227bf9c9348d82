// Makes the types of the API from the shapes of documents.
import type { Type } from '@nestjs/common';
import { Extensions, Field, ObjectType } from '@nestjs/graphql';
import type { TObject, TProperties, TSchema } from '@sinclair/typebox';
import { Node } from './node.graphql';
import { EvidenceObject } from './evidence.graphql';
import { linkOf, type Link } from './links';
import { UserError } from './mutation.graphql';
import { MoneyObject } from './money.graphql';
import { QuantityObject } from './quantity.graphql';
import { typeOf } from './schema-types';
import { UnitPriceObject } from './unit-price.graphql';
import { UserErrorCode } from './user-error-code';
import { entityTypes, type EntityType, type EntityDeclaration, type Interface } from './entity-types';

/** API types for schemas with these titles. */
const typesByTitle: Readonly<Record<string, object>> = {
  Money: MoneyObject,
  Quantity: QuantityObject,
  UnitPrice: UnitPriceObject,
  Evidence: EvidenceObject,
  UserErrorCode,
  UserError,
};

/** Keyed by the fields object, which is the same wherever a thing is used. */
const typesByFields = new Map<TProperties, Type<object>>();

/** The API type for documents of this shape. Each shape has one type. */
export function objectType(shape: TObject): Type<object> {
  const existingType = typesByFields.get(shape.properties);
  if (existingType) return existingType;
  const Shown = Object.defineProperty(class {}, 'name', { value: shape.title });
  typesByFields.set(shape.properties, Shown);
  ObjectType(shape.title!, { description: shape.description ?? '', implements: () => interfacesOf(shape) })(Shown);
  for (const [field, schema] of Object.entries(shape.properties)) {
    const link = linkOf(field);
    const { type, options } = link ? linkField(link, schema) : shownField(shape, field);
    const name = link?.name ?? field;
    Field(type, options)(Shown.prototype, name);
    if (link ?? schema.sealed) Extensions(link ? { link } : { sealed: true })(Shown.prototype, name);
  }
  return Shown;
}

const declarations: Readonly<Record<string, EntityDeclaration>> = entityTypes;

/** The type of something that documents can refer to. */
export function entityType(type: EntityType): Type<object> {
  const { shape } = declarations[type]!;
  return typeof shape === 'function' ? (shape as Type<object>) : objectType(shape);
}

/** Everything that a document can refer to is a Node. Other ids can only be used in inputs. */
function interfacesOf({ title = '' }: TObject): Interface[] {
  const entity = declarations[title];
  return entity ? [Node, ...(entity.is ? [entity.is] : [])] : [];
}

/** A thing that does not exist, or that the viewer may not see, is null, or is left out of a list. */
function linkField({ type, many }: Link, { says, description = '' }: TSchema) {
  const linkedType = () => entityType(type);
  return {
    type: many ? () => [linkedType()] : linkedType,
    options: { nullable: !many, description: says ?? description },
  };
}

/**
 * The type and options of a field of a shape, for its class or for a resolver of its own. `says` is about this field,
 * and `description` about the type of its value.
 */
export function shownField(shape: TObject, field: string) {
  const schema = shape.properties[field]!;
  const type = typeOf(schema, typesByTitle, objectType);
  const nullable = Boolean(schema.nullable ?? schema.sealed) || !shape.required?.includes(field);
  return { type: () => type, options: { nullable, description: schema.says ?? schema.description ?? '' } };
}
