/** Adds milliseconds to an ISO moment. A negative number gives an earlier moment. */
export const shift = (at: string, milliseconds: number): string =>
  new Date(Date.parse(at) + milliseconds).toISOString();

/** Returns the last millisecond of a period. Deadlines and ends are stored as the first moment after the last day. */
export const lastMomentBefore = (end: string): string => shift(end, -1);
