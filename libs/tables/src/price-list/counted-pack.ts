// A pack may count something else than the article's unit: "360 eggs" beside "tray" is no case of 360 trays.
import { wordsOf } from '../headings';
import { decimal, estimateFigure } from './figures';
import { askOrGuess } from './guesses';
import { nameAt, type PriceLine } from './meanings';
import { measureOf, parseMeasuredAmount, parsePack } from './packs';
import type { Goods } from './goods';
import { describeExample } from './sale-cost';
import { means, pricedPer } from './words';

/** Whether a word is short for another, as "btl" and "bottle" are for "bottles". */
const abbreviates = (short: string, long: string): boolean =>
  new RegExp(`^${[...short.slice(0, 4)].join('.{0,4}')}`, 'u').test(long);

const hasFormOf = (text: string, word: string): boolean =>
  word !== '' &&
  wordsOf(text)
    .split(' ')
    .some((own) => own.length > 1 && (abbreviates(own, word) || abbreviates(word, own)));

function countsUnits(counted: string, unit: string): boolean {
  if (/^(?:|x|pk|pack)$/.test(counted) || means(unit, 'piece') || parseMeasuredAmount(unit, estimateFigure))
    return true;
  if (means(counted, 'piece') && means(unit, 'vessel')) return true;
  // In the unit "tray of 30 eggs", only the words before the figure name the unit.
  return hasFormOf(unit.replace(/^1 |\d.*/g, ''), counted);
}

/** Finds how many things one unit may contain: a bare figure in the text that divides the pack's count. */
function findContent(text: string, count: number): number | undefined {
  return [...text.matchAll(/(?<![\d.,])(\d+)(?![.,]?\d| ?%) ?(\p{L}*)/gu)]
    .flatMap(([, figure, word = '']) => (measureOf(word) ? [] : Number(figure)))
    .find((content) => content > 1 && count % content === 0);
}

/** Asks what such a pack counts. A program has to answer only if the row itself speaks against a case of units. */
export function withCountedPack(line: PriceLine, goods: Goods, isPreview: boolean): Goods {
  const { unit, caseSize = 1 } = goods;
  const pack = parsePack(line.text('pack'));
  // A second price shows whether the case is right.
  const hasTwoPrices = line.text('casePrice') && (line.text('unitPrice') || line.text('price'));
  if (!pack || !unit || caseSize === 1 || goods.isMultipack || hasTwoPrices) return goods;
  const counted = wordsOf(pack.counted ?? '');
  const isPerUnit = wordsOf(pricedPer.exec(line.text('pack'))?.[1] ?? '') === wordsOf(unit);
  if (!isPerUnit && countsUnits(counted, unit)) return goods;

  const words = `${unit} ${line.text(nameAt(line))}`;
  const content = findContent(words, caseSize);
  const code = `PACK_COUNTS:${wordsOf(`${counted} ${unit} ${content ?? ''}`).slice(0, 60)}`;
  const { report } = line.table;
  if (!isPreview && !report.given(code)) {
    if (['UNIT', 'COUNT'].some((group) => report.given(`PRICE_PER:${group}`) === 'WHOLE')) return goods;
    const countsContents = wordsOf(words).split(' ').includes(counted) && (content || !means(counted, 'piece'));
    if (!isPerUnit && !countsContents) {
      line.doubt('CASE_GUESSED', 'pack');
      return goods;
    }
  }
  const readings: Record<string, Goods> = {
    ...(content && { DIVIDE: { unit, caseSize: caseSize / content } }),
    UNITS: goods,
    CONTENT: { unit: `${unit} (${decimal(caseSize)})` },
    NONE: { unit },
  };
  const values = { ...describeExample(line, goods), content: content ?? 1, units: caseSize / (content ?? 1) };
  return (
    readings[askOrGuess(line, code, Object.keys(readings), 'pack', { likely: 'NONE', isOpen: true }, values)] ?? goods
  );
}
