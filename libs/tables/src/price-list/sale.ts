// What a listed price is for. The person is asked, and headings and figures only propose the answer.
import { wordsOf } from '../headings';
import { isCurrencyCode, withUnitsInWords } from '../units';
import { isBnn } from './bnn';
import { decimal, holdsMostly, roughly, type Figures } from './figures';
import { countIn, goodsIn, type Goods } from './goods';
import type { PriceLine, PriceTable } from './meanings';
import { amountIn, measureOf, type Amount } from './packs';
import { means, mentions, pricedPer } from './words';

export interface Sale extends Goods {
  /** The price of one unit as a multiple of the listed one. */
  readonly factor: number;
  readonly isOfCase?: boolean;
  /** For a piece that is billed by its weight: its usual weight, and the list's words for it. */
  readonly piece?: { readonly size: number; readonly words: string };
}

/** The rows of a list are asked about in groups. Those that the file says nothing about have no proposal in a preview. */
const proposals = {
  UNIT: 'UNIT',
  CASE: 'CASE',
  KILOGRAM: 'KILOGRAM',
  SINGLE: 'UNIT',
  NO_UNIT: 'UNIT',
  COUNT: undefined,
  LOOSE: undefined,
  SACK: undefined,
  MULTIPACK: undefined,
} as const;
type Group = keyof typeof proposals;

const isApproximate = (text: string): boolean =>
  /\d/.test(text) && (mentions(text, 'about') || /[~±]|\+\/-/.test(text));

const costOf = (price: number, { caseSize = 1, factor }: Sale): number => price * factor * caseSize;

/** The price of one unit is rounded to the cent. */
const addsUp = (price: number, sale: Sale | undefined, casePrice: number): boolean =>
  sale !== undefined && Math.abs(costOf(price, sale) - casePrice) <= 0.0051 * (1 + costOf(1, sale));

export class Sales {
  /** What the heading and the title say that prices are for, such as "100 g". */
  private readonly inHeading;
  private readonly inTitle;
  /** What the shop prices suggest, since they are rarely below ours. */
  private readonly byShop: Group | undefined;

  /** @param column that of the list price */
  constructor(
    private readonly table: PriceTable,
    private readonly figures: Figures,
    private readonly column: number,
    remarks: readonly string[],
    private readonly isPreview = false,
  ) {
    const heading = table.headingOf(column);
    const inBrackets = /\(([^()]+)\)/.exec(heading)?.[1] ?? '';
    const per = pricedPer.exec(heading)?.[1] ?? (amountIn(inBrackets, roughly) ? inBrackets : '');
    this.inHeading = isCurrencyCode(per.toUpperCase()) || /^euros?$/i.test(per) || means(per, 'net') ? '' : per;
    const about = remarks.flatMap(
      (text) => (mentions(text, 'price') && !/\d\//.test(text) && pricedPer.exec(text)?.[1]) || [],
    );
    this.inTitle = about.find((text) => /^(?:\d+|kg|kilo)\b/i.test(text));
    const ratioIs = (test: (ratio: number, count: number) => boolean) =>
      holdsMostly(table, (line) => {
        const ratio = roughly(line.cell(column)) / roughly(line.cell('priceAlone'));
        return ratio > 0 && ratio < Infinity && countIn(line) > 1 ? test(ratio, countIn(line)) : undefined;
      });
    if (ratioIs((ratio, count) => ratio > 1.2 && ratio <= count)) this.byShop = 'CASE';
    else this.byShop = ratioIs((ratio) => ratio <= 1) ? 'UNIT' : undefined;
  }

  /** @param column that of the row's price */
  read(line: PriceLine, column: number, price: number): Sale {
    const goods = goodsIn(line, this.figures);
    const casePrice = this.table.columns.casePrice?.includes(column)
      ? undefined
      : this.figures.moneyIn(line, 'casePrice');
    const per =
      this.statedIn(line, column, goods) ?? this.ask(line, column, goods, this.groupOf(line, column, goods, casePrice));
    const sale = this.salePer(per, goods, line);
    if (!sale) throw line.refuse('PRICE_UNIT_UNFIT', column, { per: per.replace('KILOGRAM', 'kg'), unit: goods.unit });
    return casePrice ? withCasePrice(line, sale, price, casePrice) : sale;
  }

  /** What the row, the heading or the title says. A word that is neither the unit nor the case says nothing. */
  private statedIn(line: PriceLine, column: number, goods: Goods): string | undefined {
    const { unit, caseSize = 1 } = goods;
    const isOfCase = this.table.columns.casePrice?.includes(column);
    const isClear = (per = '') =>
      /\d/.test(per) ||
      measureOf(per) ||
      (per && !isOfCase && (caseSize === 1 || isWord(per) || per === unit || isCaseName(line, per)));
    const inRow = pricedPer.exec(line.text(column))?.[1] ?? withUnitsInWords(line.text('priceUnit'));
    if (isClear(inRow) && !(isOfCase && line.text('priceUnit') && !/\d|^kg$/i.test(inRow))) return inRow;
    const title = /\d/.test(this.inTitle ?? '') || !unit || isApproximate(unit) ? this.inTitle : undefined;
    const per = (column === this.column && this.inHeading) || title;
    if (!per || !isClear(per)) return undefined;
    const answer = line.ask(
      'PRICE_PER:STATED',
      ['STATED', 'UNIT', 'CASE'],
      column,
      'STATED',
      example(line, goods, per),
    );
    return answer === 'STATED' ? per : answer;
  }

  private groupOf(line: PriceLine, column: number, goods: Goods, casePrice: number | undefined): Group | 'WEIGHED' {
    const { unit, caseSize = 1, isMultipack } = goods;
    const { columns } = this.table;
    const content = measureOf(unit) ? undefined : amountIn(unit, roughly);
    if (columns.casePrice?.includes(column)) return 'CASE';
    if (content?.unit === 'kg' && isApproximate(unit)) return measureOf(line.text('unit')) ? 'KILOGRAM' : 'WEIGHED';
    const fits = (per: string) => addsUp(roughly(line.cell(column)), this.salePer(per, goods, line), casePrice ?? 0);
    if (casePrice) return !fits('UNIT') && fits('KILOGRAM') ? 'KILOGRAM' : 'UNIT';
    if (caseSize !== 1 && means(line.text('unit'), 'wholeCase')) return 'CASE';
    const isOfUnit = columns.unitPrice?.includes(column) || isBnn(this.table);
    if (caseSize !== 1 && !isOfUnit && this.byShop === 'CASE') return 'CASE';
    if (caseSize !== 1 && !isOfUnit && isMultipack) return 'MULTIPACK';
    if (content && content.size >= 2 && /^(?:kg|l)$/.test(content.unit) && !isBnn(this.table)) return 'SACK';
    if (caseSize === 1) return unit ? 'SINGLE' : 'NO_UNIT';
    return isOfUnit ? 'UNIT' : (this.byShop ?? (measureOf(unit) ? 'LOOSE' : 'COUNT'));
  }

  private ask(line: PriceLine, column: number, goods: Goods, group: Group | 'WEIGHED'): string {
    const values = example(line, goods);
    if (group === 'WEIGHED') {
      const answer = line.ask(
        'PRICE_OF_PIECE',
        ['KILOGRAM', 'PIECE'],
        column,
        this.isPreview ? undefined : 'PIECE',
        values,
      );
      return answer === 'PIECE' ? 'UNIT' : answer;
    }
    const options = /^(?:SINGLE|NO_UNIT)$/.test(group) ? ['UNIT', 'KILOGRAM'] : ['UNIT', 'CASE', 'KILOGRAM'];
    // The count beside a tray may be that of its plants.
    if (/^(?:COUNT|UNIT|CASE)$/.test(group)) options.push('WHOLE');
    if (group === 'MULTIPACK') return line.ask('PRICE_PER', options, column, undefined, values);
    return line.ask(
      `PRICE_PER:${group}`,
      options,
      column,
      proposals[group] ?? (this.isPreview ? undefined : 'UNIT'),
      values,
    );
  }

  /** For an answer, or for words such as "kg", "100 g", "100" or "case". Undefined if they don't fit the unit. */
  private salePer(per: string, goods: Goods, line: PriceLine): Sale | undefined {
    const { unit, caseSize = 1 } = goods;
    const measure = per === 'KILOGRAM' ? (amountIn(unit, roughly)?.unit === 'l' ? 'l' : 'kg') : per;
    const priced = amountIn(measure, this.figures.inText);
    if (priced) return saleByMeasure(priced, goods, line, this.figures);
    if (/\d/.test(per))
      return /^[1-9]\d*( ?\p{L}+\.?)?$/u.test(per) ? { ...goods, factor: 1 / parseInt(per) } : undefined;
    if (per === 'WHOLE')
      return { unit: caseSize === 1 ? unit : `${unit || 'piece'} (${decimal(caseSize)})`, factor: 1 };
    const isCase = per === 'CASE' || ((means(per, 'case') || isCaseName(line, per)) && wordsOf(per) !== wordsOf(unit));
    if (isCase) return { ...goods, factor: 1 / caseSize, isOfCase: caseSize !== 1 };
    return { ...goods, unit: unit || (per === 'UNIT' ? '' : per), factor: 1 };
  }
}

const isCaseName = (line: PriceLine, text: string): boolean => text === withUnitsInWords(line.text('caseName'));

const isWord = (text: string): boolean => means(text, 'piece') || means(text, 'case');

const example = (line: PriceLine, { unit, caseSize = 1 }: Goods, per = '') => ({
  name: (line.text('name') || line.text('article')).slice(0, 60),
  unit: unit.slice(0, 60) || 'piece',
  count: decimal(caseSize),
  per,
});

function saleByMeasure(priced: Amount, goods: Goods, line: PriceLine, figures: Figures): Sale | undefined {
  const { unit, caseSize } = goods;
  const content = amountIn(unit, figures.inText);
  const loose = { unit: priced.unit, factor: 1 / priced.size };
  if (content && !isApproximate(unit)) {
    if (content.unit !== priced.unit) return undefined;
    // A sack of 25 kg with a price for each kilogram is sold by the kilogram, in cases of 25.
    const isSack = !measureOf(unit) && (caseSize ?? 1) === 1 && content.size >= 1 && priced.size === 1;
    return isSack ? { ...loose, caseSize: content.size } : { ...goods, factor: content.size / priced.size };
  }
  // A piece has its usual weight in its unit, its weight or its name.
  const weight = line.text('weight').replace(/^[\d.,]+$/, '$& kg');
  const name = isApproximate(line.text('name')) ? line.text('name') : '';
  const text = [unit, weight, name].find((one) => amountIn(one, figures.inText)?.unit === priced.unit) ?? '';
  const size = amountIn(text, figures.inText)?.size;
  if (!size) return unit === '' ? { ...loose, caseSize } : undefined;
  const words = text === weight ? `${unit} ~${weight}`.trim() : text === unit ? unit : '';
  return { ...loose, piece: { size, words }, caseSize: size * (caseSize ?? 1) };
}

/** Where both prices differ by more than rounding, the person says which one counts. */
function withCasePrice(line: PriceLine, listed: Sale, price: number, casePrice: number): Sale {
  if (Math.abs(costOf(price, listed) - casePrice) < 0.005) return listed;
  const parts = measureOf(listed.unit) ? 10 : 1;
  const counted = { ...listed, caseSize: Math.round((casePrice / price / listed.factor) * parts) / parts };
  const values = example(line, counted);
  const isNamed = line.cells.some((cell) => new RegExp(`(?<![\\d.,])${values.count} ?\\p{L}`, 'u').test(`${cell}`));
  const mayCount =
    !listed.caseSize && counted.caseSize > 1 && (listed.unit || !isNamed) && addsUp(price, counted, casePrice);
  const sale =
    mayCount && line.ask('CASE_FROM_PRICES', ['YES', 'NO'], 'casePrice', 'YES', values) === 'YES' ? counted : listed;
  const byCase = { ...sale, factor: casePrice / price / (sale.caseSize ?? 1) };
  if (addsUp(price, sale, casePrice)) return byCase;
  const differing = { ...example(line, sale), expected: decimal(costOf(price, sale)) };
  line.doubt('CASE_PRICE_DIFFERS', 'casePrice', differing);
  const isNear =
    Math.abs(casePrice / costOf(price, sale) - 1) <= 0.25 || (isNamed && addsUp(price, counted, casePrice));
  const code = isNear ? 'TWO_PRICES:NEAR' : 'TWO_PRICES';
  return line.ask(code, ['CASE', 'UNIT'], 'casePrice', isNear ? 'CASE' : undefined, differing) === 'CASE'
    ? byCase
    : sale;
}
