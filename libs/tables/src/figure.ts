// Reads a figure as people write it in different countries, such as "1,250.50", "1 250,50 €" or "(12.-)". A "mark" is a
// dot, a comma or a blank between digits. A mark either separates groups of thousands or begins the decimals.
import { withPlainDigits } from './cell';
import { lookUpMarks, type Language } from './marks';

export type { Language };

/** One possible meaning of a figure: "1.250" can be 1250 or 1.25, and "1,250.5" can only be 1250.5. */
export interface FigureValue {
  /** Decimal text without a sign: "1250.5". */
  readonly value: string;
  /** The decimal mark; absent if there are no decimals. */
  readonly mark?: '.' | ',';
  /** The mark between groups of digits, if it is a dot or a comma. */
  readonly groupedBy?: '.' | ',';
}

/** A text with one figure in it. */
export interface WrittenFigure {
  readonly isNegative: boolean;
  /** One value, or two if a single mark is followed by three digits: first read as a group, then as decimals. */
  readonly values: readonly [FigureValue, ...FigureValue[]];
  /** The text beside the figure, such as a unit or a currency. */
  readonly words: string;
}

const minus = /[-\u2010-\u2015\u2212]/;
const blank = /[\s'’`´]/;

/** Reads a text with exactly one figure. Undefined for any other text. */
export function writtenFigure(text: string): WrittenFigure | undefined {
  // A longer text is not meant as a figure, and neither is a code with a letter between its digits.
  if (text.length > 60 || !/\p{Nd}/u.test(text) || /\d[a-z]+\d/i.test(text)) return undefined;
  const plain = withPlainDigits(text)
    .trim()
    // Spreadsheets keep a cell as text by an apostrophe before it. One within a word, as in "so'm", is no mark either.
    .replace(/^'|(?<=\p{L})['‘’`](?=\p{L})/gu, '')
    // "12.-" and "12,--" mean that there are no cents.
    .replace(/(\d)[.,][-\u2010-\u2015]+/g, '$1')
    // In East Africa and India, "500/-" and "500/=" are amounts without cents.
    .replace(/(?<=\d ?)\/ ?[-\u2010-\u2015]+/, '/=')
    // ".5" becomes "0.5": `$10` is the first group and a zero.
    .replace(/(^|[^\p{L}\d.,])([.,]\d)/u, '$10$2');
  // Splits the text into the digits with their marks, and what stands before and behind them.
  const match = /^([^\d]*)(\d(?:[\d.,\s'’`´]*\d)?)([^\d]*)$/u.exec(plain);
  if (!match) return undefined;
  const [, before = '', body = '', behind = ''] = match;
  const [value, ...furtherValues] = possibleValues(body);
  if (!value) return undefined;
  const isBracketed = before.includes('(') && behind.includes(')');
  const surroundingText = `${before} ${behind}`;
  const words = isBracketed ? surroundingText.replace(/[()]/g, ' ') : surroundingText;
  return {
    isNegative: isBracketed || minus.test(surroundingText),
    values: [value, ...furtherValues],
    words: words.replace(new RegExp(minus, 'g'), ' ').trim(),
  };
}

/**
 * Returns the values that digits with marks can have: the whole number first, then the number with decimals. A mark
 * that occurs twice separates groups. Of two different marks, the last is the decimal mark.
 */
function possibleValues(body: string): FigureValue[] {
  const marks = [...body.replace(/\d/g, '')].map((mark) => (blank.test(mark) ? ' ' : mark));
  const parts = body.split(/\D/);
  const lastMark = marks.at(-1);
  const earlierMarks = marks.slice(0, -1);
  if (!lastMark) return [{ value: trimZeros(body) }];
  const grouping = marks[0] === ' ' ? {} : { groupedBy: marks[0] as '.' | ',' };
  const values: FigureValue[] = [];
  if (isGrouped(parts, marks)) values.push({ value: trimZeros(parts.join('')), ...grouping });
  const canBeDecimalMark = lastMark !== ' ' && !earlierMarks.includes(lastMark);
  const wholeParts = parts.slice(0, -1);
  if (!canBeDecimalMark || !isGrouped(wholeParts, earlierMarks)) return values;
  const value = trimZeros(`${wholeParts.join('')}.${parts.at(-1)}`);
  return [...values, { value, mark: lastMark as '.' | ',', ...(earlierMarks.length > 0 && grouping) }];
}

/**
 * Whether the parts are groups of three digits, or Indian groups as in "1,25,000". The first group neither begins with
 * a zero nor has more than three digits.
 */
function isGrouped(parts: readonly string[], marks: readonly string[]): boolean {
  if (marks.some((mark) => mark !== marks[0])) return false;
  const [first = '', ...groups] = parts;
  const lastGroup = groups.at(-1);
  if (lastGroup === undefined) return true;
  if (!/^[1-9]\d{0,2}$/.test(first) || lastGroup.length !== 3) return false;
  const isIndian = marks[0] === ',' && first.length < 3 && groups.slice(0, -1).every(({ length }) => length === 2);
  return isIndian || groups.every(({ length }) => length === 3);
}

/** The value without unnecessary zeros. */
const trimZeros = (value: string): string => {
  const whole = value.replace(/^0+(?=\d)/, '');
  return whole.includes('.') ? whole.replace(/\.?0+$/, '') : whole;
};

export const countFigureDecimals = ({ value }: FigureValue): number => value.split('.')[1]?.length ?? 0;

/**
 * Chooses the value that a figure such as "1.250" or "1,250" is meant to have, by the usual number of decimals.
 * Undefined if the person has to be asked.
 * - With no decimals, the mark separates groups.
 * - With one or two, it does so too, unless it can be the language's decimal mark.
 * - With three, both marks are clear in a language with a decimal point, such as English. A comma is clear in a
 *   language that groups by blanks, such as French.
 */
export function intendedValue(
  { values }: WrittenFigure,
  decimals: number,
  language: Language,
): FigureValue | undefined {
  const [grouped, fraction] = values;
  if (!fraction || decimals === 0) return grouped;
  const { decimal, hasBlanks } = lookUpMarks(language);
  const canBeDecimal = decimal.some((mark) => mark === fraction.mark);
  if (decimals < 3) return canBeDecimal ? undefined : grouped;
  if (decimal.every((mark) => mark === '.')) return canBeDecimal ? fraction : grouped;
  return hasBlanks && fraction.mark === ',' ? fraction : undefined;
}
