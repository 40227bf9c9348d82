/** Removes the second full stop from a sentence whose last word has one already, as "3:00 a.m." and "Mill Ltd." do. */
export const withOneStop = (sentence: string): string => sentence.replace(/\.\.$/, '.');
