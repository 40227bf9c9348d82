/** A moment that is so many milliseconds later, or earlier if their number is negative. */
export const shift = (at: string, milliseconds: number): string =>
  new Date(Date.parse(at) + milliseconds).toISOString();

/** A deadline, or the end of a period, is the first moment after its last day. */
export const lastMomentBefore = (end: string): string => shift(end, -1);
