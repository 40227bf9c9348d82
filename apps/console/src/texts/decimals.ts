/** Counts the digits after the decimal point: 2 for "85.50". */
export const countDecimals = (figure: string): number => figure.split('.')[1]?.length ?? 0;

/** Whether a field was read as a decimal without a sign, such as "12.50". */
export const isPlainDecimal = (figure: unknown): figure is string =>
  typeof figure === 'string' && /^\d+(\.\d+)?$/.test(figure);
