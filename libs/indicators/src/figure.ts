// The schemas and helpers that all figures share. A figure is a computed indicator, such as savings or reliability.
import { Type, type Static, type TSchema } from '@sinclair/typebox';
import { Decimal, instantSchema, named, nullable, described, type EnterpriseId } from '@jointly/kernel';

export const count = Type.Integer();
export const id = Type.String({ title: 'ID' });
export const enterpriseId = described(Type.Unsafe<EnterpriseId>(id), 'The enterprise, as the register lists it.');
/** A computed decimal, always with 6 digits. */
export const decimal = Type.String();

/** The fields that belong to every figure, since a figure can't be understood without them. */
export const computed = {
  asOf: described(
    instantSchema,
    'The time for which it was computed: the one that was asked for, or that of the association’s last event.',
  ),
  sequence: described(count, 'The number of the last event in the association’s log that it includes.'),
  formulaVersion: described(
    count,
    'The edition of the formula in docs/reference/indicators.md. Compare only figures of one edition.',
  ),
};

/**
 * A figure as its formula returns it, without `sequence`. Only the caller knows the last event, and adds that field.
 */
export type FigureOf<Shape extends TSchema> = Omit<Static<Shape>, 'sequence'>;

export const ratioShape = named(
  'Ratio',
  'A share, k of n. The value is null if n is 0.',
  Type.Object({
    k: described(count, 'The number of those that are counted.'),
    n: described(count, 'The number of all.'),
    value: nullable(decimal, 'k / n as a decimal with 6 digits.'),
  }),
);
export type Ratio = Static<typeof ratioShape>;

export function ratio(k: number, n: number): Ratio {
  if (n === 0) return { k, n, value: null };
  // Most shares of single members are none or all.
  return { k, n, value: Number.isInteger(k / n) ? (k / n).toFixed(6) : sixDigits(new Decimal(k).div(n)) };
}

/** part / whole with 6 digits, or null if the whole is zero. */
export const quotient = (part: Decimal, whole: Decimal): string | null =>
  whole.isZero() ? null : sixDigits(part.div(whole));

/** The form in which every computed decimal is shown. */
export const sixDigits = (value: Decimal | number): string => new Decimal(value).toFixed(6);
