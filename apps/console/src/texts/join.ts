type Parts = readonly (string | false | null | undefined)[];

/** The parts that are there, with commas between them. */
export const joinWithCommas = (...parts: Parts): string => parts.filter(Boolean).join(', ');

/** "F1 · bag · case of 4" */
export const joinWithDots = (...parts: Parts): string => parts.filter(Boolean).join(' · ');
