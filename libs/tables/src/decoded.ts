// Turns the bytes of a text file into text. If the file is not valid Unicode, its encoding is guessed.
import { isUtf8 } from 'node:buffer';
import { decode } from 'iconv-lite';

/** The encodings in which spreadsheets and banks save text without saying so. */
export const encodings = [
  'utf-8',
  'windows-1252',
  'cp850',
  'macintosh',
  'windows-1250',
  'cp852',
  'windows-1251',
  'cp866',
  'windows-1253',
  'windows-1254',
  'windows-1255',
  'windows-1256',
  'windows-1257',
  'windows-874',
  'gb18030',
  'big5',
  'shift_jis',
  'euc-kr',
] as const;
export type EncodingName = (typeof encodings)[number];

/**
 * The text of a file in UTF-8 or UTF-16, with or without a byte-order mark, or else in an older encoding.
 * @param chosen counts only for a file that is not valid Unicode
 */
export function decodeText(bytes: Uint8Array, chosen?: EncodingName): string {
  const guessed = guessEncoding(bytes);
  return guessed ? decodeAs(bytes, chosen ?? guessed) : new TextDecoder(detectUtf16(bytes) ?? 'utf-8').decode(bytes);
}

/** A byte that means nothing in this encoding becomes the visible mark U+FFFD, and no invisible control character. */
export const decodeAs = (bytes: Uint8Array, encoding: EncodingName): string =>
  decode(bytes, encoding).replaceAll(/[\x80-\x9f]/g, '\uFFFD');

/** Guesses the encoding of a file that is not valid Unicode. Returns undefined for a file that is valid Unicode. */
export function guessEncoding(bytes: Uint8Array): EncodingName | undefined {
  if (detectUtf16(bytes) || isUtf8(bytes)) return undefined;
  const text = new TextDecoder('utf-8').decode(bytes);
  // A few damaged characters do not mean that the file has another encoding.
  const isDamaged = count(text, /[^\0-\x7f\uFFFD]/g) > count(text, /\uFFFD/g);
  return isDamaged ? 'utf-8' : guessCodePage(decode(bytes, 'binary'));
}

/**
 * Guesses the code page by the letters above 0xC0. In Cyrillic text almost all letters are there, so they follow each
 * other. A few codes are rare Icelandic letters in Western Europe, but common letters in Turkey.
 * @param latin has one character for each byte, with the same code
 */
function guessCodePage(latin: string): EncodingName {
  const letters = count(latin, /[À-ÿ]/g);
  // These codes are accented letters in DOS. In Windows they are signs that stand in no word. "á" is "ß" in DOS.
  const isDos = count(latin, /(?<=[a-z])[\x81-\x84\x87-\x89\x94\xa1\xa2\xa4](?=[a-z])/gi) > count(latin, /[À-àâ-ÿ]/g);
  // A wholesaler's price list in the format BNN 3 is also read as DOS text if it begins like this.
  if (isDos || latin.startsWith('BNN;3;0;')) return 'cp850';
  if (count(latin, /[À-ÿ](?=[À-ÿ])/g) > letters / 2) return 'windows-1251';
  return /[ÐÝÞðýþ]/.test(latin) ? 'windows-1254' : 'windows-1252';
}

const count = (text: string, characters: RegExp): number => text.match(characters)?.length ?? 0;

/**
 * Returns the byte order of a file in UTF-16, or undefined for another file. Without a byte-order mark, UTF-16 is
 * recognised by its zeros, since Latin text has one in every second byte. Zeros in a fifth of all bytes are enough,
 * since the text may have other letters too.
 */
function detectUtf16(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  const start = bytes.subarray(0, 1_000);
  const hasManyZeros = (parity: 0 | 1) =>
    start.filter((byte, index) => byte === 0 && index % 2 === parity).length * 5 > start.length;
  if (hasManyZeros(1)) return 'utf-16le';
  return hasManyZeros(0) ? 'utf-16be' : undefined;
}
