// The length of a text message in paid segments, and the characters that keep it short (3GPP TS 23.038).
import { oneLine, orThrow } from '@jointly/kernel';
import { minBy, sum } from 'es-toolkit';

/** The characters of GSM-7, the alphabet with which a segment holds the most text. */
const basicCharacters = new Set(
  '@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !"#¤%&\'()*+,-./0123456789:;<=>?¡ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà',
);

/** Each of these takes the room of two characters. */
const extendedCharacters = new Set('^{}\\[~]|€');

function isGsm(text: string): boolean {
  for (const character of text) if (!basicCharacters.has(character) && !extendedCharacters.has(character)) return false;
  return true;
}

/** Signs that GSM-7 lacks, each with its replacement. The first are the invisible marks of the writing direction. */
const plainSigns: readonly (readonly [signs: RegExp, replacement: string])[] = [
  [/[\u200e\u200f\u2066-\u2069]/gu, ''],
  [/\p{Zs}/gu, ' '],
  [/[‘’`´]/gu, "'"],
  [/« ?| ?»|[“”„]/gu, '"'],
  [/[\p{Pd}−]/gu, '-'],
  [/…/gu, '...'],
  [/×/gu, 'x'],
  [/œ/gu, 'oe'],
  [/Œ/gu, 'OE'],
];

const withoutAccent = (letter: string): string =>
  isGsm(letter) ? letter : letter.normalize('NFKD').replace(/\p{M}/gu, '');

/**
 * Converts a text to GSM-7: it replaces the signs and drops the accents that GSM-7 lacks. A single character outside
 * GSM-7 would cut a segment from 160 characters to 70. A text that can't be converted, as in Amharic, stays as it is.
 */
export function inGsm(text: string): string {
  let plain = text.normalize();
  for (const [signs, replacement] of plainSigns) plain = plain.replace(signs, replacement);
  const converted = plain.replace(/\P{ASCII}/gu, withoutAccent);
  return isGsm(converted) ? converted : text;
}

/** How many characters a segment holds if it is the whole message, and if it is one of several. */
const gsmLimits = { single: 160, perPart: 153 };
const unicodeLimits = { single: 70, perPart: 67 };

/** The number of segments that an operator charges for. */
export function countSmsSegments(text: string): number {
  const usesGsm = isGsm(text);
  const limits = usesGsm ? gsmLimits : unicodeLimits;
  // Outside GSM-7, a character such as an emoji has the length 2, and takes that much room.
  const measure = (character: string): number => (usesGsm && extendedCharacters.has(character) ? 2 : character.length);
  const sizes = Array.from(text, measure);
  if (sum(sizes) <= limits.single) return 1;
  // A character that takes the room of two is never split between segments.
  let segments = 1;
  let usedInSegment = 0;
  for (const size of sizes) {
    if (usedInSegment + size > limits.perPart) {
      segments++;
      usedInSegment = 0;
    }
    usedInSegment += size;
  }
  return segments;
}

/** Cuts a name or a title, so that it leaves room for the rest of a text message. */
export function shorten(name: string, maxLength = 30): string {
  const letters = Array.from(oneLine(name));
  return letters.length > maxLength ? `${letters.slice(0, maxLength).join('')}...` : letters.join('');
}

const usualSegments = 2;

/**
 * The first of the wordings that fits into two segments, or else the first of the cheapest. No wording is cut.
 * @param end what follows each wording, such as a link
 */
export function textMessage(wordings: readonly string[], end = ''): string {
  const countSegments = (words: string): number => countSmsSegments(inGsm(words + end));
  const wording = wordings.find((words) => countSegments(words) <= usualSegments) ?? minBy(wordings, countSegments);
  return inGsm(orThrow(wording, 'a wording of the text message') + end);
}
