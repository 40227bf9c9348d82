// Some events and states have amounts as plain numbers of minor units. People are shown them as amounts, and programs
// also get the number as text.
import type { FieldChange, TypedValue } from '@jointly/domain';

/** The names of these fields. A spec checks that no event has another. */
export const fieldsInMinorUnits: ReadonlySet<string> = new Set([
  'minor',
  'goods',
  'freight',
  'fee',
  'other',
  'net',
  'tax',
  'total',
  'covered',
  'alone',
  'saving',
  'unsigned',
  'weights',
  'listValues',
  'correction',
  'reduction',
  'undisputed',
  'restored',
  'cost',
  'paid',
  'credits',
  'settled',
  'regained',
  'sales',
  'recovered',
  'unsold',
]);

/** Turns the numbers in these fields into money in `currency`. Only the last part of a field's path is compared. */
export function withAmounts(changes: readonly FieldChange[], currency: string): FieldChange[] {
  const asAmount = ({ field, type, value }: TypedValue): TypedValue =>
    typeof value === 'number' && fieldsInMinorUnits.has(field.slice(field.lastIndexOf('.') + 1))
      ? { field, type: 'MONEY', value: { minor: value, currency }, text: String(value) }
      : { field, type, value };
  return changes.map(({ field, before, after }) => ({
    field,
    before: before.map(asAmount),
    after: after.map(asAmount),
  }));
}
