import { ID, Int } from '@nestjs/graphql';
import type { TObject, TSchema } from '@sinclair/typebox';
import { orThrow, type WordList } from '@jointly/kernel';
import { toEnum } from './enums';
import { DateTime, DecimalText, LocalDate, LocalTime } from './scalars';
import { UserErrorCode } from './user-error-code';
import { apiShape } from './value-shapes';

/** Scalars and enums for schemas with these titles. */
const typesByTitle: Readonly<Record<string, object>> = {
  ID,
  Decimal: DecimalText,
  Date: LocalDate,
  LocalTime,
  UserErrorCode,
};

const builtInScalars: Readonly<Record<string, object>> = { string: String, integer: Int, boolean: Boolean };

/**
 * The API type for a schema, for input and output.
 * @param toObjectType returns the type of an object
 */
export function toApiType(schema: TSchema, toObjectType: (schema: TObject) => object): object {
  if (schema.type === 'array') return [toApiType(schema.items as TSchema, toObjectType)];
  const titledType = typesByTitle[schema.title ?? ''];
  if (titledType) return titledType;
  if (schema.type === 'object') return toObjectType(apiShape(schema as TObject));
  if (schema.format === 'instant') return DateTime;
  if (schema.words) return toEnum(schema as WordList<string>);
  return orThrow(builtInScalars[schema.type as string], 'the GraphQL type for a schema');
}
