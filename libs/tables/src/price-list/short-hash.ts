import { createHash } from 'node:crypto';

/** Returns six hexadecimal digits that tell texts apart. */
export const shortHash = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 6);
