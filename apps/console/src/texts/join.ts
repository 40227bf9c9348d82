type Parts = readonly (string | false | null | undefined)[];

/** Joins texts with commas, and leaves out the empty, false and missing ones. */
export const joinWithCommas = (...parts: Parts): string => parts.filter(Boolean).join(', ');

/** "F1 · bag · case of 4" */
export const joinWithDots = (...parts: Parts): string => parts.filter(Boolean).join(' · ');
