import { Type } from '@sinclair/typebox';
import { NamedError } from '../named-error';
import { Decimal } from './decimal';

/** A decimal string with its unit ("kg", "l", "piece"). It is exact and never a floating-point number. */
export type Quantity = {
  readonly value: string;
  readonly unit: string;
};

/** Up to 12 digits without a leading zero, and up to 6 decimals without a trailing zero. */
const decimalPattern = '^(0|[1-9]\\d{0,11})(\\.\\d{0,5}[1-9])?$';
const canonicalDecimal = new RegExp(decimalPattern);

/** The canonical form: no unnecessary zeros, at most 6 decimals, never negative. */
export const quantityValueSchema = Type.String({
  title: 'Decimal',
  pattern: decimalPattern,
  must: 'be a decimal that is not negative, such as "1200.5", with 6 decimals at most',
});

export const quantitySchema = Type.Object(
  { value: quantityValueSchema, unit: Type.String({ minLength: 1, maxLength: 20 }) },
  { title: 'Quantity', additionalProperties: false },
);

export class InvalidQuantity extends NamedError {}

/**
 * Reads a quantity into its canonical form: "1200.50" becomes "1200.5".
 * @throws InvalidQuantity when the value is negative, far too large or has more than 6 decimals
 */
export function quantity(value: string, unit: string): Quantity {
  if (!/^\d{1,12}(\.\d{1,6})?$/.test(value))
    throw new InvalidQuantity(`"${value.slice(0, 40)}" is not a quantity, such as "1200.5".`);
  return quantityFromDecimal(new Decimal(value), unit);
}

/** @throws InvalidQuantity when the result is negative or has more than 6 decimals */
export function quantityFromDecimal(value: Decimal, unit: string): Quantity {
  const text = value.toFixed();
  if (!canonicalDecimal.test(text)) throw new InvalidQuantity(`${text} ${unit} can't be kept as a quantity.`);
  return { value: text, unit };
}

/** A figure with its unit, as people read it: "10 kg", and "10 × 500 g" if the unit begins with a figure itself. */
export function withUnit(figure: string, unit: string): string {
  const beginsWithFigure = /^[.,]?\p{N}/u.test(unit);
  if (!beginsWithFigure) return `${figure} ${unit}`;
  // Puts a space between a figure and a unit of weight or volume: "500g" becomes "500 g".
  const spacedUnit = unit.replace(/^([\d.,]+)([km]?g|[mcd]?l|oz|lbs?)(?!\p{L})/iu, '$1 $2');
  return `${figure} × ${spacedUnit}`;
}

export const quantityToDecimal = ({ value }: Quantity): Decimal => new Decimal(value);
