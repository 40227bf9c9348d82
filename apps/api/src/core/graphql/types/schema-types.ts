import { ID, Int } from '@nestjs/graphql';
import type { TObject, TSchema } from '@sinclair/typebox';
import type { WordList } from '@jointly/kernel';
import { toEnum } from './enums';
import { DateTime, DecimalText, LocalDate, LocalTime } from './scalars';

/** Scalars for schemas with these titles. */
const scalars: Readonly<Record<string, object>> = { ID, Decimal: DecimalText, Date: LocalDate, LocalTime };

const plain: Readonly<Record<string, object>> = { string: String, integer: Int, boolean: Boolean };

/**
 * The API type for a schema, for input and output.
 * @param known API types by the title of their schema
 * @param toObjectType returns the type of any other object
 */
export function toApiType(
  schema: TSchema,
  known: Readonly<Record<string, object>>,
  toObjectType: (schema: TObject) => object,
): object {
  if (schema.type === 'array') return [toApiType(schema.items as TSchema, known, toObjectType)];
  const titledType = scalars[schema.title ?? ''] ?? known[schema.title ?? ''];
  if (titledType) return titledType;
  if (schema.type === 'object') return toObjectType(schema as TObject);
  if (schema.format === 'instant') return DateTime;
  return schema.words ? toEnum(schema as WordList<string>) : plain[schema.type as string]!;
}
