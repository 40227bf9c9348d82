// Makes the input types of the API from the schemas of commands.
import type { Type } from '@nestjs/common';
import { Extensions, Field, InputType } from '@nestjs/graphql';
import type { TObject, TProperties, TSchema } from '@sinclair/typebox';
import { currencySchema, findValueAt, unitPrice } from '@jointly/domain';
import {
  Decimal,
  getOrAdd,
  InvalidMoney,
  isCurrency,
  orThrow,
  parseMoney,
  type JsonObject,
  type JsonValue,
} from '@jointly/kernel';
import { toApiType } from './schema-types';

/**
 * The input types of objects inside other inputs. Each is made once, since GraphQL refuses two types with one name. The
 * key is the schema's `properties`, which are the same object wherever the schema is used.
 */
const nestedInputTypes = new Map<TProperties, object>();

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
  return getOrAdd(nestedInputTypes, schema.properties, () => inputType(`${schema.title}Input`, schema));
}

/**
 * Converts input to the form of the domain: each number has one spelling, and null is left out. An invalid amount or
 * price becomes null, which no schema accepts. So the command's own check reports it together with all other errors.
 */
export function domainData({ properties }: TObject, input: object): JsonObject {
  const data: Record<string, JsonValue> = {};
  for (const [field, value] of Object.entries(input)) {
    const schema = properties[field];
    // Some flags are stored as true or not at all.
    if (schema?.const === true && value === false) continue;
    if (schema && value !== null && value !== undefined) data[field] = toDomainValue(schema, value);
  }
  return data;
}

/** Whether a schema for money accepts negative amounts. It does so only if it states a minimum below zero. */
function mayBeNegative({ properties }: TObject): boolean {
  const minorSchema = orThrow(properties.minor, 'the field minor of a schema for money');
  return (minorSchema.minimum as number) < 0;
}

function toDomainValue(schema: TSchema, input: unknown): JsonValue {
  if (schema.title === 'Money') return parseAmount(parseMoney, input as AmountInput, mayBeNegative(schema as TObject));
  if (schema.title === 'UnitPrice') return parseAmount(unitPrice, input as AmountInput);
  if (schema.title === 'Decimal') return normalizeDecimal(input as string);
  if (schema.type === 'array') return (input as unknown[]).map((item) => toDomainValue(schema.items as TSchema, item));
  if (schema.type === 'object') return domainData(schema as TObject, input as object);
  return input as JsonValue;
}

/** "007.50" → "7.5". Each number needs one spelling, or a repeated request would not be recognised. */
const normalizeDecimal = (decimal: string): string =>
  needlessZero.test(decimal) && validDecimal.test(decimal) ? new Decimal(decimal).toFixed() : decimal;

/** Matches a leading zero before another digit, or a trailing zero after the point. */
const needlessZero = /^0\d|\..*0$/;

/** Matches up to 12 digits before the point and up to 6 after it. */
const validDecimal = /^\d{1,12}(\.\d{1,6})?$/;

type AmountInput = Record<'amount' | 'currency', string>;

function parseAmount(
  parse: (amount: string, currency: string) => object,
  { amount, currency }: AmountInput,
  isSigned = false,
): JsonValue {
  try {
    return amount.startsWith('-') && !isSigned ? null : { ...parse(amount, currency) };
  } catch (error) {
    if (error instanceof InvalidMoney) return null;
    throw error;
  }
}

/**
 * Says what to write, if the amount at this path of the input has an unknown currency. The command's own check can't
 * tell, since `domainData` has made the whole amount null.
 */
export function explainWrongCurrency(sentInput: object, path: string | null | undefined): string | undefined {
  const currency = findValueAt(sentInput, `${path}.currency`);
  const isWrong = typeof currency === 'string' && !isCurrency(currency);
  return isWrong ? `${path}.currency must ${currencySchema.must}.` : undefined;
}
