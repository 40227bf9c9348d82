// What one unit of an article is, and how many make a case. Text outside the grammar of packs stays as it is written.
import { wordsOf } from '../headings';
import { withUnitsInWords } from '../units';
import { isBlank, roughly, type Figures } from './figures';
import type { PriceLine } from './meanings';
import { amountIn, measureOf, packIn } from './packs';
import { means } from './words';

export interface Goods {
  /** Empty if the list names none. */
  readonly unit: string;
  /** Absent if the list names none. */
  readonly caseSize?: number | undefined;
  /** Whether one text names the case and its units. A bare price can then be for either. */
  readonly isMultipack?: boolean;
}

const isFigure = (text: string): boolean => /^[\d.,]+$/.test(text);
const contains = (text: string, words: string): boolean => ` ${wordsOf(text)} `.includes(` ${wordsOf(words) || '?'} `);
const joined = (unit: string, more: string): string => (contains(more, unit) ? more : `${unit} ${more}`.trim());

/** The units in a row's case, to compare columns by. It asks nothing. */
export const countIn = (line: PriceLine): number =>
  roughly(packIn(line.text('pack') || line.text('content') || line.text('unit'))?.count ?? 1);

export function goodsIn(line: PriceLine, figures: Figures): Goods {
  const [listed = '', content = '', pack = ''] = (['unit', 'content', 'pack'] as const).map((meaning) => {
    // One more zero shows that the number 1.125 has decimals.
    const text =
      typeof line.cell(meaning) === 'number' ? line.text(meaning).replace(/\.\d{3}$/, '$&0') : line.text(meaning);
    return isBlank(text) ? '' : withUnitsInWords(text);
  });
  // With the unit "case", the pack says what is in it.
  const unit =
    means(listed, 'wholeCase') && countIn(line) > 1
      ? ''
      : listed || (pack ? '' : withUnitsInWords(line.text('caseName')));
  const counting = (count: string, one: string, isMultipack = false): Goods => {
    const caseSize = figures.inText(count);
    if (Number.isNaN(caseSize)) throw line.refuse('NOT_A_PACK', pack ? 'pack' : 'unit');
    // A case of 0 stands for none, and one of 4.5 × 1 kg is weighed.
    const loose = Number.isInteger(caseSize) ? one : one.replace(/^1 ?(?=kg$|l$)/i, '');
    return { unit: loose, caseSize: caseSize || undefined, isMultipack };
  };
  // Nothing is sold by the single gram, so "450" beside "g" is the content of a packet.
  if (!content && isFigure(pack) && (measureOf(unit)?.size ?? 1) < 0.1 && roughly(pack) >= 20)
    return { unit: `${pack} ${unit}` };
  if (!pack && (/\d/.test(unit) || packIn(content)?.unit)) return withPack(line, unit, content, counting);
  return withPack(line, withContent(unit, content), pack, counting);
}

function withContent(unit: string, content: string): string {
  if (!content || content === unit) return unit;
  // As a size, L and M are no litres and metres.
  if (/^[LM]$/.test(content)) return `${unit || 'piece'} (${content})`;
  if (isFigure(content) || (measureOf(unit) && /^[\d.,x×* ]+$/i.test(content))) return `${content} ${unit}`.trim();
  return measureOf(unit) || means(unit, 'piece') ? content : `${unit} ${content}`.trim();
}

type Counting = (count: string, unit: string, isMultipack?: boolean) => Goods;

function withPack(line: PriceLine, unit: string, text: string, counting: Counting): Goods {
  const pack = packIn(text);
  const inUnit = packIn(unit);
  const amount = amountIn(text, roughly);
  if (pack?.unit) return counting(pack.count, pack.unit, true);
  const hasNoCount = /^[\p{L} .]*$/u.test(text) && !/^(?:nan|inf(?:inity)?)$/i.test(text);
  if (inUnit?.unit && (hasNoCount || amount || isSameCase(line, inUnit.count, pack?.count, unit)))
    return counting(inUnit.count, inUnit.unit, true);
  if (hasNoCount) return { unit: unit || text };
  // "roll of 75" beside "roll" says what one roll is.
  if (!measureOf(unit) && contains(text.replace(/\d.*/, ''), unit)) return { unit: text };
  // Neither "12 pcs" beside "kg" nor "7.5" beside "ml" counts those.
  if (pack && !(measureOf(unit) && (pack.counted || (measureOf(unit)?.size ?? 1) < 0.1)))
    return counting(pack.count, unit || countedUnit(pack.counted), !unit && !isFigure(text));
  const figures = text.match(/\d+(?:[.,]\d+)?/g) ?? [];
  const [count] = figures;
  if (!count || text.startsWith('-')) throw line.refuse('NOT_A_PACK', 'pack');
  // "25 kg" is the case beside "kg", and says what one unit is beside "bag" or "25kg".
  if (amount && measureOf(text.replace(/^\D*[\d.,]+ ?| .*/g, '')) === measureOf(unit) && measureOf(unit))
    return counting(count, unit);
  if (amount && !/\d/.test(unit)) return { unit: measureOf(unit) ? text : joined(unit, text) };
  if (amount && amount.size === amountIn(unit, roughly)?.size) return { unit };
  const answer = line.ask('PACK_IN_WORDS', ['KEEP', 'COUNT'], line.text('pack') ? 'pack' : 'content');
  if (answer === 'COUNT') return counting(count, unit);
  if (measureOf(unit) && !isFigure(text)) throw line.refuse('NOT_A_PACK', 'pack');
  return { unit: isFigure(text) ? `${text} ${unit}` : joined(unit, text), caseSize: 1 };
}

/** "6 x 30 g" beside a case of 6 is one case, or one of its six units. */
const isSameCase = (line: PriceLine, inUnit: string, inCase: string | undefined, unit: string): boolean =>
  inCase === '0' ||
  inCase === '1' ||
  (inCase === inUnit && line.ask('SAME_COUNT', ['UNIT', 'CASE'], 'pack', undefined, { unit }) === 'CASE');

/** Empty for "12 pcs" and "6 pack". */
const countedUnit = (word = ''): string => (means(word, 'piece') || /^(?:x|count|ct|pk|pack)$/i.test(word) ? '' : word);
