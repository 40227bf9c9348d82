// How the API writes the values that the domain stores in another form.
import { Type, type TObject } from '@sinclair/typebox';
import { described, quantityValueSchema as decimal } from '@jointly/kernel';
import { defineDocument, evidence } from '@jointly/read-models';

const currency = described(Type.String(), 'ISO 4217, in capital letters: ETB, XOF, TND.');

const shapes: readonly TObject[] = [
  defineDocument('Money', 'An exact amount. Never a floating-point number.', {
    amount: described(
      decimal,
      'In major units, with no more decimals than the currency has: "1250.50", "1250" for XOF.',
    ),
    currency,
  }),
  defineDocument('UnitPrice', 'Money per unit; may be finer than the currency’s smallest coin.', {
    amount: described(decimal, 'In major units per unit of the item, above zero, at most 6 decimals: "84.5".'),
    currency,
  }),
  defineDocument('Quantity', 'An exact quantity in a unit.', {
    value: described(decimal, 'Decimal text with at most 6 decimals, not negative: "1200.5".'),
    unit: described(Type.String(), 'The unit, as the joint action names it: kg, l, piece.'),
  }),
  evidence,
];

/** Returns the shape that clients send and get for a schema. A schema that is not listed above is used unchanged. */
export const apiShape = (schema: TObject): TObject => shapes.find(({ title }) => title === schema.title) ?? schema;
