// Reads units and packs as suppliers write them: "kg", "25 kg bag", "6 x 1 l", "case of 12".
import { wordsOf } from '../headings';
import { means } from './words';

/** How an article is packed. */
export interface Pack {
  /** Empty if the list names none. */
  readonly unit: string;
  /** The units in a case, as it was written. */
  readonly count?: string | undefined;
  /** Whether a bare price could be for one unit or for the whole case. */
  readonly isMultipack?: boolean;
}

/** A weight in kilograms, a volume in litres, or a length in metres. */
export interface Amount {
  readonly size: number;
  readonly unit: string;
}

const sizesOfMeasures: readonly (readonly [names: string, size: number, unit: string])[] = [
  ['kgs?|kilos?|kilogram(?:me?|o)?s?', 1, 'kg'],
  ['gr?s?|gms?|gram(?:me?|o)?s?', 0.001, 'kg'],
  ['mg', 0.000_001, 'kg'],
  ['t|ton(?:ne|elada)?s?', 1000, 'kg'],
  ['lbs?|pounds?', 0.453_592, 'kg'],
  ['oz|ounces?', 0.028_35, 'kg'],
  ['l|ltr?s?|lit(?:re|er|ro)s?', 1, 'l'],
  ['cl', 0.01, 'l'],
  ['ml|millilit(?:re|er)s?', 0.001, 'l'],
  ['gal(?:lon)?s?', 1, 'gal'],
  ['m|m[eè]t(?:re|er|ro)s?', 1, 'm'],
  ['cm', 0.01, 'm'],
  ['mm', 0.001, 'm'],
];
const measures = sizesOfMeasures.map(([names, size, unit]) => ({
  names: new RegExp(`^(?:${names})\\.?$`, 'i'),
  size,
  unit,
}));

/** What one of a measure is, such as 0.001 kg for "g". Undefined for any other text. */
export const measureOf = (text: string): Amount | undefined => measures.find(({ names }) => names.test(text));

const figure = String.raw`\d+(?:[.,]\d+)?`;
const oneFigure = new RegExp(String.raw`^\D*?(${figure})[ -]?(\p{L}*)\D*$`, 'u');
const countFirst = new RegExp(String.raw`^(?:\p{L}+ (?:(?:of|de) )?)?(${figure}) ?[x×*] ?(.+)$`, 'iu');
const countLast = new RegExp(String.raw`^(${figure} ?\p{L}+?) ?[x×*] ?(\d+)$`, 'iu');
/** Other ways to write "12 x 500 g": "12 jars, 500 g", "12 Gläser à 500 g" and "12/500 g". "1/2 kg" is none. */
const countAndSize = new RegExp(
  String.raw`^(\d+)(?: \p{L}+(?:,| à| of| de) |(?<!^[13]) ?\/ ?)(${figure} ?\p{L}+(?: \p{L}+)?)$`,
  'iu',
);
const perCase = /(?: ?\/ ?| (?:per|par|por|pro|je) )(\p{L}+)\.?$/iu;

/** The amount that a text such as "kg", "25 kg bag" or "4 x 250 ml" names. */
export function amountIn(text: string, read: (figure: string) => number): Amount | undefined {
  const [, count, inner = text] = countFirst.exec(text) ?? [];
  const [, size = '1', name = inner] = oneFigure.exec(inner) ?? [];
  const measure = measureOf(name);
  return measure && { unit: measure.unit, size: read(size) * measure.size * (count ? read(count) : 1) };
}

function multipackIn(text: string): Pack | undefined {
  const [, count, unit] =
    countFirst.exec(text) ?? countAndSize.exec(text) ?? countLast.exec(text)?.slice(1).concat('').reverse() ?? [];
  // "50 x 90 cm" is a size, and "4 x 125 g, tray of 6" has more in it.
  if (!unit || /^[\d.,]+ ?[cm]m$|[.,;] .*\d/.test(unit)) return undefined;
  return { unit: looseIf(count!, unit), count, isMultipack: true };
}

/** The unit and the case from the cells of unit, content and pack. Undefined if they can't be read. */
export function packOf(unit: string, content: string, pack: string): Pack | undefined {
  const isFigure = (text: string) => /^[\d.,]+$/.test(text);
  // Nothing is sold by the single gram, so "450" beside "g" is the content of a packet.
  if (!content && isFigure(pack) && (measureOf(unit)?.size ?? 1) < 0.1) return { unit: `${pack} ${unit}` };
  if (!content || content === unit) return unitInPack(unit, pack);
  // As a size, L and M are no litres and metres.
  if (/^[LM]$/.test(content)) return unitInPack(`${unit || 'piece'} (${content})`, pack);
  if (!pack && (/\d/.test(unit) || multipackIn(content))) return unitInPack(unit, content);
  if (isFigure(content)) return unitInPack(`${content} ${unit}`.trim(), pack);
  return unitInPack(measureOf(unit) || means(unit, 'piece') ? content : `${unit} ${content}`.trim(), pack);
}

function unitInPack(unit: string, written: string): Pack | undefined {
  const pack = written.replace(perCase, (all, word: string) => (means(word, 'case') ? '' : all));
  const ofPack = multipackIn(pack);
  if (ofPack) return ofPack;
  const ofUnit = multipackIn(unit);
  if (/^[\p{L} .]*$/u.test(pack) && !/^(?:nan|inf(?:inity)?)$/i.test(pack)) return ofUnit ?? { unit: unit || pack };
  const [, count, word = ''] = oneFigure.exec(pack) ?? [];
  if (count === undefined || pack.startsWith('-')) return undefined;
  // Beside "10", "4 x 250 ml" is one unit. Beside "4", it says the same.
  if (ofUnit && (measureOf(word) || ['0', '1', ofUnit.count].includes(count))) return ofUnit;
  // "25 kg" beside "bag" says what one bag is. Beside "kg", it is the case.
  if (measureOf(word) && measureOf(word) !== measureOf(unit))
    return { unit: measureOf(unit) ? pack : described(unit, pack) };
  // So does "roll of 75" beside "roll".
  if (!measureOf(unit) && contains(pack.split(/\d/)[0]!, unit)) return { unit: pack };
  if (unit) return { unit: looseIf(count, unit), count };
  return { unit: countedIn(pack), count, isMultipack: /\p{L}/u.test(written) };
}

const contains = (text: string, words: string): boolean => ` ${wordsOf(text)} `.includes(` ${wordsOf(words) || '?'} `);

/** A unit with the words that say what is in it. */
export const described = (unit: string, pack: string): string =>
  contains(pack, unit) ? pack : `${unit} ${pack}`.trim();

/** A case of 4.5 × 1 kg is weighed. */
const looseIf = (count: string, unit: string): string =>
  /[.,]\d*[1-9]/.test(count) ? unit.replace(/^1 ?(?=kg$|l$)/i, '') : unit;

/** What a pack counts, such as "bottles" in "24 bottles". Empty for "12 pcs" and "6 pack". */
function countedIn(pack: string): string {
  const words = /\d ?(\p{L}[^.]*)/u.exec(pack)?.[1] ?? '';
  return means(words, 'piece') || /^(?:er|x|count|ct|pk|pack)\b/i.test(words) ? '' : words;
}
