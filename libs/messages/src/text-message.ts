// The length of a text message in paid segments, and the characters that keep it short (3GPP TS 23.038).
import { sum } from 'es-toolkit';

const basic = new Set(
  '@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !"#¤%&\'()*+,-./0123456789:;<=>?¡ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà',
);

/** Each of these takes the room of two characters. */
const extended = new Set('^{}\\[~]|€');

const isGsm = (text: string): boolean => Array.from(text).every((one) => basic.has(one) || extended.has(one));

const plainSigns: readonly (readonly [RegExp, string])[] = [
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
 * The text with plain signs, and without the accents that GSM-7 lacks. One other character would cut a segment from 160
 * characters to 70. A text that has one anyway, as in Amharic, stays as it is.
 */
export function inGsm(text: string): string {
  const plain = plainSigns.reduce((done, [signs, plainSign]) => done.replace(signs, plainSign), text.normalize());
  const converted = Array.from(plain, withoutAccent).join('');
  return isGsm(converted) ? converted : text;
}

/** The number of segments that an operator charges for. */
export function segmentsOf(text: string): number {
  const [singleLimit, limitPerPart] = isGsm(text) ? [160, 153] : [70, 67];
  const sizes = Array.from(text, (one) => (singleLimit === 160 && extended.has(one) ? 2 : one.length));
  if (sum(sizes) <= singleLimit) return 1;
  // A character that takes the room of two is never split between segments.
  let segments = 1;
  let used = 0;
  for (const size of sizes)
    [segments, used] = used + size > limitPerPart ? [segments + 1, size] : [segments, used + size];
  return segments;
}

const mostSegments = 2;

/**
 * The first of the wordings that fits into two segments. If none does, the last one is cut.
 * @param end what follows each wording and is never cut, such as a link
 */
export function textMessage(wordings: readonly string[], end = ''): string {
  const withEnd = (words: string): string => inGsm(words + end);
  const fits = (text: string): boolean => segmentsOf(text) <= mostSegments;
  // Two segments hold 306 characters at most.
  const letters = Array.from(wordings.at(-1)!).slice(0, 306);
  const cut = (): string => {
    while (letters.length > 1 && !fits(withEnd(`${letters.join('')}...`))) letters.pop();
    return withEnd(`${letters.join('')}...`);
  };
  return wordings.map(withEnd).find(fits) ?? cut();
}
