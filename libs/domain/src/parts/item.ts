// What is bought or sold together, and which quantities of it are valid.
import type { Static } from '@sinclair/typebox';
import {
  Decimal,
  named,
  optional,
  quantityFromDecimal,
  quantityToDecimal,
  described,
  type Quantity,
  type Refusal,
} from '@jointly/kernel';
import { refusal } from '../framework/refusals';
import { integerBetween, nameSchema, objectSchema, textSchema } from '../framework/schemas';

export const itemSchema = named(
  'Item',
  'What is bought or sold together.',
  objectSchema({
    name: described(nameSchema, 'The name that lists and documents show.'),
    specification: optional(textSchema(2000), 'The required quality.'),
    unit: described(textSchema(20), 'The unit of quantities, such as kg, l or piece.'),
    unitDecimals: described(
      integerBetween(0, 6),
      'The number of decimals of a quantity: 0 for pieces, 3 for kilograms measured to the gram.',
    ),
  }),
);
export type Item = Static<typeof itemSchema>;

/** The refusal for a value that is no valid quantity of the item. With `zero`, 0 is valid too. */
export function quantityRefusal(
  { item }: { readonly item: Item },
  quantity: Quantity | undefined,
  field: string,
  { zero: allowsZero = false } = {},
): Refusal | undefined {
  if (!quantity) return undefined;
  if (quantity.unit !== item.unit) return refusal('WRONG_UNIT', { unit: item.unit, field });
  const value = quantityToDecimal(quantity);
  if (value.isZero() && !allowsZero) return refusal('QUANTITY_NOT_POSITIVE', { field });
  if (value.decimalPlaces() <= item.unitDecimals) return undefined;
  return refusal('QUANTITY_TOO_FINE', { decimals: item.unitDecimals, field });
}

/**
 * The largest quantity of one member, in the item's unit. A purchase has at most 2,000 members. Even twice the sum of
 * their quantities is then a valid quantity. That room is needed where demands are added to commitments, and where a
 * delivery may exceed the order.
 * The limit applies to each member and not to the sum, so that a refusal reveals nothing about what others take.
 */
export const maxQuantityPerMember = 10 ** 11 / 2_000;

export const largeQuantityRefusal = (quantity: Quantity | undefined, field: string): Refusal | undefined =>
  !quantity || Number(quantity.value) <= maxQuantityPerMember
    ? undefined
    : refusal('QUANTITY_TOO_LARGE', {
        most: quantityFromDecimal(new Decimal(maxQuantityPerMember), quantity.unit),
        field,
      });
