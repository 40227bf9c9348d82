// Makes the input types of the API from the schemas of commands.
import type { Type } from '@nestjs/common';
import { Extensions, Field, InputType } from '@nestjs/graphql';
import type { TObject, TProperties, TSchema } from '@sinclair/typebox';
import { unitPrice } from '@jointly/domain';
import { Decimal, getOrAdd, InvalidMoney, parseMoney, type JsonObject, type JsonValue } from '@jointly/kernel';
import { toApiType } from './schema-types';

/**
 * The input types of objects inside other inputs. Each is made once, since GraphQL refuses two types with one name. The
 * key is the schema's `properties`, which are the same object wherever the schema is used.
 */
const parts = new Map<TProperties, object>();

/** Makes the input type of a schema, with its fields and their descriptions. The command checks the values. */
export function inputType(name: string, { properties, required, description = '' }: TObject): Type<object> {
  class Input {}
  InputType(name, { description })(Input);
  for (const [field, schema] of Object.entries(properties)) {
    const type = toApiType(schema, (part) => nestedInputType(part, `${name}.${field}`));
    const defaultValue = schema.default as unknown;
    // Fields with a default are nullable too, since a compiled query ignores the default of a required field.
    const nullable = defaultValue !== undefined || !required?.includes(field);
    // `says` is about this field, and `description` about the type of its value.
    const sentence = schema.says ?? schema.description ?? '';
    Field(() => type, { nullable, defaultValue, description: sentence })(Input.prototype, field);
    // A share is a `Decimal` like others, but forms take it as a percentage.
    if (schema.isShare) Extensions({ isShare: true })(Input.prototype, field);
  }
  return Object.defineProperty(Input, 'name', { value: name });
}

/** The input type of an object inside an input or an argument. */
export function nestedInputType(schema: TObject, place: string): object {
  if (!schema.title) throw new TypeError(`${place} has no name for the API. Give its schema one with named().`);
  return getOrAdd(parts, schema.properties, () => inputType(`${schema.title}Input`, schema));
}

/**
 * Converts input to the form of the domain: each number has one spelling, and null is left out. An invalid amount or
 * price becomes null, which no schema accepts. So the command's own check reports it together with all other errors.
 */
export function domainData({ properties }: TObject, written: object): JsonObject {
  const given = Object.entries(written).filter(([field, value]) => field in properties && (value ?? null) !== null);
  return Object.fromEntries(given.map(([field, value]) => [field, domainValue(properties[field]!, value)]));
}

/** Only a schema that states a minimum below zero takes a negative amount. */
const mayBeNegative = ({ properties }: TObject): boolean => (properties.minor!.minimum as number) < 0;

function domainValue(schema: TSchema, written: unknown): JsonValue {
  if (schema.title === 'Money') return parseAmount(parseMoney, written as Written, mayBeNegative(schema as TObject));
  if (schema.title === 'UnitPrice') return parseAmount(unitPrice, written as Written);
  if (schema.title === 'Decimal') return canonical(written as string);
  if (schema.type === 'array') return (written as unknown[]).map((each) => domainValue(schema.items as TSchema, each));
  if (schema.type === 'object') return domainData(schema as TObject, written as object);
  return written as JsonValue;
}

/** "007.50" → "7.5". Each number needs one spelling, or a repeated request would not be recognised. */
const canonical = (decimal: string): string =>
  needlessZero.test(decimal) && /^\d{1,12}(\.\d{1,6})?$/.test(decimal) ? new Decimal(decimal).toFixed() : decimal;

const needlessZero = /^0\d|\..*0$/;

type Written = Record<'amount' | 'currency', string>;

function parseAmount(
  parse: (amount: string, currency: string) => object,
  { amount, currency }: Written,
  isSigned = false,
): JsonValue {
  try {
    return amount.startsWith('-') && !isSigned ? null : { ...parse(amount, currency) };
  } catch (error) {
    if (error instanceof InvalidMoney) return null;
    throw error;
  }
}
