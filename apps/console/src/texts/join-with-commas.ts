/** The parts that are there, with commas between them. */
export const joinWithCommas = (...parts: readonly (string | false | null | undefined)[]) =>
  parts.filter(Boolean).join(', ');

export const dotted = (...parts: readonly (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join(' · ');
