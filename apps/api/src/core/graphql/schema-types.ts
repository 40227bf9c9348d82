import { ID, Int } from '@nestjs/graphql';
import type { TObject, TSchema } from '@sinclair/typebox';
import type { WordList } from '@jointly/kernel';
import { enumOf } from './fields';
import { DateTime, DecimalText, LocalDate, LocalTime } from './scalars';

/** Scalars for schemas with these titles. */
const scalars: Readonly<Record<string, object>> = { ID, Decimal: DecimalText, Date: LocalDate, LocalTime };

const plain: Readonly<Record<string, object>> = { string: String, integer: Int, boolean: Boolean };

/**
 * The API type for a schema, for input and output.
 * @param known API types by the title of their schema
 * @param objectOf returns the type of any other object
 */
export function typeOf(
  schema: TSchema,
  known: Readonly<Record<string, object>>,
  objectOf: (schema: TObject) => object,
): object {
  if (schema.type === 'array') return [typeOf(schema.items as TSchema, known, objectOf)];
  const own = scalars[schema.title ?? ''] ?? known[schema.title ?? ''];
  if (own) return own;
  if (schema.type === 'object') return objectOf(schema as TObject);
  if (schema.format === 'instant') return DateTime;
  return schema.words ? enumOf(schema as WordList<string>) : plain[schema.type as string]!;
}
