/** Counts the digits after the decimal point: 2 for "85.50". */
export const countDecimals = (figure: string): number => figure.split('.')[1]?.length ?? 0;
