// The grammar of packs. A pack is a count ("12", "case of 12", "24 tins") or a count of units ("6 x 1 l").
import { means } from './words';

/** A weight in kilograms, a volume in litres, or a length in metres. */
export interface Amount {
  readonly size: number;
  readonly unit: string;
}

/** Each measure with a pattern for its names, and with its size in a base unit. */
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
/** Matches a text with exactly one figure, and captures the figure and the word behind it. */
const oneFigure = new RegExp(String.raw`^\D*?(${figure})[ -]?(\p{L}*)\D*$`, 'u');
const words = String.raw`\p{L}[\p{L} ]*\.?`;
const size = String.raw`${figure} ?${words}(?:\(${words}\))?`;
/** Matches what may stand before a count, such as "case of ". */
const caseOf = String.raw`(?:\p{L}+ (?:(?:of|de|da|van|à) )?)?`;

const packForms = [
  // 6 x 1 l, 12 x bottle, 4 x 6 x 330 ml
  String.raw`${caseOf}(?<count>${figure}) ?[x×*] ?(?<unit>(?:\d+ ?[x×*] ?)?${size}|${words})`,
  // 500 g x 12
  String.raw`(?<unit>${figure} ?\p{L}+?) ?[x×*] ?(?<count>\d+)`,
  // 12 jars, 500 g and 12/500 g. "1/2 kg" is none.
  String.raw`(?<count>\d+)(?: \p{L}+(?:,| à| of| de) |(?<!^[13]) ?/ ?)(?<unit>${size})`,
  // 12, x12, case of 12, 24 tins, 6-pack
  String.raw`${caseOf}[x×(]?(?<count>${figure})(?:\)|er\b.*|[ -]?(?<counted>\p{L}+)\.?(?: case)?)?`,
].map((form) => new RegExp(String.raw`^${form}$`, 'iu'));

export interface Pack {
  /** As it was written. */
  readonly count: string;
  /** What the case has several of, as in "6 x 1 l". */
  readonly unit?: string;
  /** The word behind a count, as in "24 tins". */
  readonly counted?: string;
}

/** Undefined for any text outside the grammar, such as "25 kg" or the size "50 x 90 cm". */
export function parsePack(written: string): Pack | undefined {
  // "12 per case" and "12/box" become "12".
  const text = written.replace(/(?: ?\/ ?| (?:per|par|por|pro|je) )(\p{L}+)\.?$/iu, (ending, word: string) =>
    means(word, 'case') ? '' : ending,
  );
  const pack = packForms.map((form) => form.exec(text)?.groups).find(Boolean) as Pack | undefined;
  const isSize = /^[\d.,x×* ]+(?:[cm]m|in|inch|ft)\b/i.test(pack?.unit ?? '') || measureOf(pack?.counted ?? '');
  return isSize ? undefined : pack;
}

/** The amount that a text such as "kg", "25 kg bag" or "4 x 250 ml" names. */
export function parseMeasuredAmount(text: string, read: (figure: string) => number): Amount | undefined {
  const pack = parsePack(text);
  const [, amount = '1', name = text] = oneFigure.exec(pack?.unit ?? text) ?? [];
  const measure = measureOf(name);
  if (!measure) return undefined;
  const unitSize = read(amount) * measure.size;
  return { unit: measure.unit, size: pack?.unit ? unitSize * read(pack.count) : unitSize };
}
