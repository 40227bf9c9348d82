import { ValueErrorType, type ValueError } from '@sinclair/typebox/compiler';
import type { ArrayOptions, IntegerOptions, StringOptions, TSchema } from '@sinclair/typebox';
import type { Refusal } from '../events/event';
import { canonicalJson, NotCanonical, type JsonObject } from '../values/json';
import { checkOf } from '../schema-check';

/**
 * Everything that is wrong with a command's data, with one refusal for each field. This check comes before all rules:
 * data that does not fit the schema or the log never reaches a decision or the name of a stream, and the person learns
 * which fields to correct.
 */
export function inputRefusals(schema: TSchema, data: JsonObject): readonly Refusal[] {
  const check = checkOf(schema);
  return check.Check(data) ? unwritableRefusals(data) : schemaRefusals(check.Errors(data));
}

/**
 * At most this many wrong fields are named at once, so that a long list of wrong values costs no more than a short one.
 */
const maxNamedFields = 50;

/** Turns a schema's errors into one refusal for each field. If a field has several errors, the first one is named. */
function schemaRefusals(errors: Iterable<ValueError>): readonly Refusal[] {
  const byField = new Map<string, Refusal>();
  for (const error of errors) {
    // The path "/quantity/value" becomes the field "quantity.value".
    const field = error.path.slice(1).replaceAll('/', '.');
    if (!byField.has(field)) byField.set(field, inputRefusal(field, `must ${describeRequirement(error)}`));
    if (byField.size === maxNamedFields) break;
  }
  return [...byField.values()];
}

/** What the schema demands of a value, in words that follow "quantity must". */
function describeRequirement({ type, schema, message }: ValueError): string {
  if (type === ValueErrorType.ObjectRequiredProperty) return 'be given';
  if (type === ValueErrorType.ObjectAdditionalProperties) return 'be left out';
  // A schema can give these words itself, in its option `must`.
  if (schema.must !== undefined) return schema.must;
  const bounds: StringOptions & IntegerOptions & ArrayOptions = schema;
  const { minLength = 0, maxLength, minimum, maximum, minItems = 0, maxItems, uniqueItems } = bounds;
  if (maxLength !== undefined) return `have ${minLength} to ${maxLength} characters`;
  if (minimum !== undefined) {
    const upperEnd = maximum === undefined ? 'on' : `to ${maximum}`;
    return `be a whole number from ${minimum} ${upperEnd}`;
  }
  if (maxItems !== undefined) return `have ${minItems} to ${maxItems} entries${uniqueItems ? ', each once' : ''}`;
  return `be as its schema says: ${message}`;
}

/** A refusal for a field that has the wrong form. `why` completes the sentence "quantity …". */
export const inputRefusal = (field: string, why: string): Refusal => ({
  code: 'INVALID_INPUT',
  message: `${field} ${why}.`,
  field,
  remedy: 'FIX_INPUT',
});

/** The refusal for data that fits the schema but can't be written to the log, such as half of a surrogate pair. */
function unwritableRefusals(data: JsonObject): readonly Refusal[] {
  try {
    // With an empty path for `data`, the path in an error is that of the field, such as ".quantity.value".
    canonicalJson(data, '');
    return [];
  } catch (error) {
    if (error instanceof NotCanonical)
      return [inputRefusal(error.path.replace(/^\./, ''), `can't be recorded: ${error.why}`)];
    throw error;
  }
}
