// Exact arithmetic on prices and quantities as whole numbers. For the many lines of a basket, `Decimal` is too slow.

/**
 * Whether the value is a decimal text without a sign and with six decimals at most, like stored prices and quantities.
 */
export const fitsMillionths = (value: unknown): value is string =>
  typeof value === 'string' && /^\d+(\.\d{1,6})?$/.test(value);

/** Converts a decimal text to a whole number of millionths: "1.5" becomes 1500000n. */
export function millionths(value: string): bigint {
  const point = value.indexOf('.');
  if (point < 0) return BigInt(value) * 1_000_000n;
  return BigInt(value.slice(0, point) + value.slice(point + 1).padEnd(6, '0'));
}
