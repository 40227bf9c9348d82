// Exact arithmetic on prices and quantities as whole numbers. For the many lines of a basket, `Decimal` is too slow.

/** Whether the text has the form of a price or a quantity, as all in commands and events have. */
export const fitsMillionths = (value: unknown): value is string =>
  typeof value === 'string' && /^\d+(\.\d{1,6})?$/.test(value);

/** "1.5" → 1500000n */
export function millionths(value: string): bigint {
  const point = value.indexOf('.');
  if (point < 0) return BigInt(value) * 1_000_000n;
  return BigInt(value.slice(0, point) + value.slice(point + 1).padEnd(6, '0'));
}
