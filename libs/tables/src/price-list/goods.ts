// Finds out what one unit of an article is, and how many units make a case. Lists spread this over three columns:
// the unit ("bottle"), its content ("1 l") and the pack ("12"). Any of them can also have all of it ("12 x 1 l").
// `parsePack` gives the `count` of a pack, with its `unit` ("6 x 1 l") or the `counted` word ("24 tins"). `measureOf`
// recognises measures such as "kg". `line.ask` returns the person's answer for the whole list. Without one it throws,
// and the row waits.
import { wordsOf } from '../headings';
import { withUnitsInWords } from '../units';
import { isBlank, estimateFigure, type Figures } from './figures';
import type { PriceLine } from './meanings';
import { parseMeasuredAmount, measureOf, parsePack, type Pack } from './packs';
import { means, pricedPer } from './words';

export interface Goods {
  /** Empty if the list names none. */
  readonly unit: string;
  /** Absent if the list names none. */
  readonly caseSize?: number | undefined;
  /** Whether one text names the case and its units, as "6 x 1 l" does. A bare price can then be for either. */
  readonly isMultipack?: boolean;
}

export const isFigure = (text: string): boolean => /^[\d.,]+$/.test(text);

/** Whether the unit is a measure as small as "g" or "ml". */
export const isSmallMeasure = (unit: string): boolean => (measureOf(unit)?.size ?? 1) < 0.1;

const containsWords = (text: string, words: string): boolean =>
  ` ${wordsOf(text)} `.includes(` ${wordsOf(words) || '?'} `);

/** "bag" and "25 kg" give "bag 25 kg". "bag" and "25 kg bag" give "25 kg bag". */
const joinUnit = (unit: string, detail: string): string =>
  containsWords(detail, unit) ? detail : `${unit} ${detail}`.trim();

/** Estimates the number of units in a row's case, to compare columns by. It asks nothing. */
export function estimateCaseSize(line: PriceLine): number {
  const packText = line.text('pack') || line.text('content') || line.text('unit');
  return estimateFigure(parsePack(packText)?.count ?? 1);
}

/**
 * Reads a row's unit and the size of its case. The unit "bottle", the content "1 l" and the pack "12" give 12 times
 * "bottle 1 l".
 */
export function readGoods(line: PriceLine, figures: Figures): Goods {
  const content = withoutFraction(readText(line, 'content'));
  const pack = readText(line, 'pack');
  const unit = readUnit(line, pack);
  const makeCase: MakeCase = (count, caseUnit, { isMultipack } = { isMultipack: false }) => {
    const caseSize = figures.inText(count);
    if (Number.isNaN(caseSize)) throw line.refuse('NOT_A_PACK', pack ? 'pack' : 'unit');
    // "4.5 x 1 kg" is weighed, so its unit is "kg". A case of 0 stands for none.
    const soldUnit = Number.isInteger(caseSize) ? caseUnit : caseUnit.replace(/^1 ?(?=kg$|l$)/i, '');
    return { unit: soldUnit, caseSize: caseSize || undefined, isMultipack };
  };
  // Nothing is sold by the single gram, so "450" beside "g" is the content of a packet.
  const isPackAnAmount = isFigure(pack) && isSmallMeasure(unit) && estimateFigure(pack) >= 20;
  if (!content && isPackAnAmount) return { unit: `${pack} ${unit}` };
  // If the row has no pack, its content is read as the pack in two cases: the content is written as a pack ("6 x 1 l"),
  // or the unit already has a size ("500 g").
  const isContentPack = !pack && (/\d/.test(unit) || parsePack(content)?.unit);
  if (isContentPack) return withPack(line, unit, content, makeCase);
  return withPack(line, withContent(unit, content), pack, makeCase);
}

function readText(line: PriceLine, meaning: 'unit' | 'content' | 'pack'): string {
  const isNumber = typeof line.cell(meaning) === 'number';
  // A workbook's number 1.125 is written as "1.1250", so that it can't be read as 1125.
  const text = isNumber ? line.text(meaning).replace(/\.\d{3}$/, '$&0') : line.text(meaning);
  return isBlank(text) ? '' : withUnitsInWords(text);
}

/** "1½" becomes "1.5", and "3/4" becomes "0.75". */
function withoutFraction(content: string): string {
  const text = content.replace(/ ?([¼½¾])/, ' $1').normalize('NFKC');
  const [, whole = 0, above, below] = /^(?:(\d*) )?(1|3(?=.4))[/⁄]([24])$/.exec(text) ?? [];
  return below ? `${Number(whole) + Number(above) / Number(below)}` : content;
}

function readUnit(line: PriceLine, pack: string): string {
  const unit = readText(line, 'unit');
  // With the unit "case", the pack says what is in it.
  if (means(unit, 'wholeCase') && estimateCaseSize(line) > 1) return '';
  if (unit || pack) return unit;
  return withUnitsInWords(line.text('caseName'));
}

/** Joins a unit and its content: "g" and "500" give "500 g", and "bottle" and "1 l" give "bottle 1 l". */
function withContent(unit: string, content: string): string {
  if (!content || content === unit) return unit;
  // As a size, L and M are no litres and metres.
  if (/^[LM]$/.test(content)) return `${unit || 'piece'} (${content})`;
  const hasOnlyFigures = /^[\d.,x×* ]+$/i.test(content);
  if (isFigure(content) || (measureOf(unit) && hasOnlyFigures)) return `${content} ${unit}`.trim();
  // Beside "500 g", neither "kg" nor "piece" adds anything.
  if (measureOf(unit) || means(unit, 'piece')) return content;
  return `${unit} ${content}`.trim();
}

/** Makes the goods that come in a case of `count` units. It refuses the row if the count is no figure. */
type MakeCase = (count: string, unit: string, options?: { readonly isMultipack: boolean }) => Goods;

/** Combines a unit with the text of its pack. The first rule that fits decides. */
function withPack(line: PriceLine, unit: string, packText: string, makeCase: MakeCase): Goods {
  // The pack names its own unit: "6 x 1 l".
  const pack = parsePack(packText);
  if (pack?.unit) return makeCase(pack.count, pack.unit, { isMultipack: true });

  // The pack is empty or has only words, such as "box". "NaN" and "inf" are counts that went wrong.
  const hasNoCount = /^[\p{L} .]*$/u.test(packText) && !/^(?:nan|inf(?:inity)?)$/i.test(packText);

  // The unit is "6 x 1 l", and the pack adds nothing to it, such as "box" or "6 l".
  const packInUnit = parsePack(unit);
  if (packInUnit?.unit) {
    const isWholeCase =
      hasNoCount || parseMeasuredAmount(packText, estimateFigure) || isSameCase(line, unit, packInUnit, pack);
    if (isWholeCase) return makeCase(packInUnit.count, packInUnit.unit, { isMultipack: true });
  }
  if (hasNoCount) return { unit: unit || packText };

  // "roll of 75" beside "roll" says what one roll is.
  const wordsBeforeFigure = packText.replace(/\d.*/, '');
  if (!measureOf(unit) && containsWords(wordsBeforeFigure, unit) && !isCountBehindUnit(packText, unit))
    return { unit: packText };

  // The pack is a count, such as "12" or "24 tins".
  if (pack && canCount(pack, unit)) {
    const isUnitOnlyInPack = !unit && !isFigure(packText);
    return makeCase(pack.count, unit || toCountedUnit(pack.counted), { isMultipack: isUnitOnlyInPack });
  }

  return withUncountedPack(line, unit, packText, makeCase);
}

/** Whether a pack that begins with the unit counts it, as "roll 6/box" and "pc 25" do. */
function isCountBehindUnit(packText: string, unit: string): boolean {
  if (means(unit, 'piece') && /^\p{L}+\.? ?\d+(?: \p{L}+ .*|$)/u.test(packText)) return true;
  const container = pricedPer.exec(packText)?.[1];
  return (
    container !== undefined &&
    !containsWords(container, unit) &&
    /^\p{L}+\.? ?\d+$/u.test(packText.replace(pricedPer, ''))
  );
}

/** Whether the pack is a number of units. "12" beside "kg" is. "12 pcs" beside "kg" and "7.5" beside "ml" are not. */
const canCount = (pack: Pack, unit: string): boolean => !measureOf(unit) || (!pack.counted && !isSmallMeasure(unit));

/** Reads a pack that has a figure and is no plain count, such as "25 kg". If no rule fits, the person is asked. */
function withUncountedPack(line: PriceLine, unit: string, packText: string, makeCase: MakeCase): Goods {
  const firstFigure = /\d+(?:[.,]\d+)?/.exec(packText)?.[0];
  if (!firstFigure || packText.startsWith('-')) throw line.refuse('NOT_A_PACK', 'pack');
  const unitMeasure = measureOf(unit);
  const amount = parseMeasuredAmount(packText, estimateFigure);
  if (amount) {
    // "25 kg" beside "kg" is a case of 25.
    const wordAfterFigure = packText.replace(/^\D*[\d.,]+ ?| .*/g, '');
    if (unitMeasure && measureOf(wordAfterFigure) === unitMeasure) return makeCase(firstFigure, unit);
    // "25 kg" beside "bag", and "500 g" beside "kg", say what one unit is.
    if (!/\d/.test(unit)) return { unit: unitMeasure ? packText : joinUnit(unit, packText) };
    // "25 kg" beside "25kg" only repeats the unit.
    if (amount.size === parseMeasuredAmount(unit, estimateFigure)?.size) return { unit };
  }
  const answer = line.ask('PACK_IN_WORDS', ['KEEP', 'COUNT'], line.text('pack') ? 'pack' : 'content');
  if (answer === 'COUNT') return makeCase(firstFigure, unit);
  if (isFigure(packText)) return { unit: `${packText} ${unit}`, caseSize: 1 };
  if (unitMeasure) throw line.refuse('NOT_A_PACK', 'pack');
  return { unit: joinUnit(unit, packText), caseSize: 1 };
}

/**
 * Whether a unit such as "6 x 30 g" is the whole case. Beside a pack of 0 or 1, it is. Beside a pack of 6, it can also
 * be one of six units in the case, so the person is asked.
 */
function isSameCase(line: PriceLine, unit: string, packInUnit: Pack, pack: Pack | undefined): boolean {
  if (pack?.count === '0' || pack?.count === '1') return true;
  if (pack?.count !== packInUnit.count) return false;
  const noProposedAnswer = undefined;
  return line.ask('SAME_COUNT', ['UNIT', 'CASE'], 'pack', noProposedAnswer, { unit }) === 'CASE';
}

/** Returns "tins" for "24 tins", and nothing for "12 pcs" and "6 pack". */
const toCountedUnit = (word = ''): string =>
  means(word, 'piece') || /^(?:x|count|ct|pk|pack)$/i.test(word) ? '' : word;
