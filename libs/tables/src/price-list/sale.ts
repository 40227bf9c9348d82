// What a listed price is for. The person is asked, and headings and figures only propose the answer.
import { wordsOf } from '../headings';
import { isCurrencyCode, withUnitsInWords } from '../units';
import { isBnn } from './bnn';
import { decimal, holdsMostly, roughly, type Figures } from './figures';
import { countIn, goodsIn, type Goods } from './goods';
import { nameAt, type PriceLine, type PriceTable } from './meanings';
import { amountIn, measureOf, packIn, type Amount } from './packs';
import { means, mentions, pricedPer } from './words';

export interface Sale extends Goods {
  /** The price of one unit as a multiple of the listed one. */
  readonly factor: number;
  readonly isOfCase?: boolean;
  /** For a piece that is billed by its weight: its usual weight, and the list's words for it. */
  readonly piece?: { readonly size: number; readonly words: string };
}

/** The rows of a list are asked about in groups, each with the answers that fit it. The first one is proposed. */
const answers = {
  UNIT: ['UNIT', 'CASE', 'KILOGRAM', 'WHOLE'],
  CASE: ['CASE', 'UNIT', 'KILOGRAM', 'WHOLE'],
  COUNT: ['UNIT', 'CASE', 'KILOGRAM', 'WHOLE'],
  KILOGRAM: ['KILOGRAM', 'UNIT'],
  SINGLE: ['UNIT', 'KILOGRAM'],
  NO_UNIT: ['UNIT', 'KILOGRAM'],
  SACK: ['UNIT', 'KILOGRAM'],
  SACKS: ['UNIT', 'CASE', 'KILOGRAM'],
} as const;
type Group = keyof typeof answers | 'MULTIPACK' | 'WEIGHED';

/** The file says nothing about these, so a preview proposes nothing. */
const openGroups: readonly Group[] = ['COUNT', 'SACK', 'SACKS'];

const isApproximate = (text: string): boolean =>
  /\d/.test(text) && (mentions(text, 'about') || /[~±]|\+\/-/.test(text));

const costOf = (price: number, { caseSize = 1, factor }: Sale): number => price * factor * caseSize;

/** The price of one unit is rounded to the cent. */
const addsUp = (price: number, sale: Sale | undefined, casePrice: number): boolean =>
  sale !== undefined && Math.abs(costOf(price, sale) - casePrice) <= 0.0051 * (1 + costOf(1, sale));

/** In kilograms or litres, and 0 for any other unit. */
function sizeOf(unit: string): number {
  const amount = amountIn(unit, roughly);
  return amount?.unit === 'kg' || amount?.unit === 'l' ? amount.size : 0;
}

/** "100 g" for "Price per 100 g", and nothing for "Price/EUR". */
function perInHeading(heading: string): string {
  const inBrackets = /\(([^()]+)\)/.exec(heading)?.[1] ?? '';
  const per = pricedPer.exec(heading)?.[1] ?? (amountIn(inBrackets, roughly) ? inBrackets : '');
  return isCurrencyCode(per.toUpperCase()) || means(per, 'noUnit') || means(per, 'net') ? '' : per;
}

export class Sales {
  private readonly inTitle;
  /** Shop prices are rarely below ours. If most are, ours are for the case. */
  private readonly isAboveShop;
  private readonly isBelowShop;

  /** @param column that of the list price */
  constructor(
    private readonly table: PriceTable,
    private readonly figures: Figures,
    column: number,
    remarks: readonly string[],
    private readonly isPreview = false,
  ) {
    this.inTitle = remarks
      .flatMap((text) => (mentions(text, 'price') && !/\d\//.test(text) && pricedPer.exec(text)?.[1]) || [])
      .find((text) => /^(?:\d+|kg|kilo)\b/i.test(text));
    const ratioIs = (test: (ratio: number, count: number) => boolean) =>
      holdsMostly(table, (line) => {
        const ratio = roughly(line.cell(column)) / roughly(line.cell('priceAlone'));
        return ratio > 0 && ratio < Infinity && countIn(line) > 1 ? test(ratio, countIn(line)) : undefined;
      });
    this.isAboveShop = ratioIs((ratio, count) => ratio > 1.2 && ratio <= count);
    this.isBelowShop = ratioIs((ratio) => ratio <= 1);
  }

  /** @param column that of the row's price */
  read(line: PriceLine, column: number, price: number): Sale {
    const goods = goodsIn(line, this.figures);
    const isOfCase = this.table.columns.casePrice?.includes(column);
    const casePrice = isOfCase ? undefined : this.figures.moneyIn(line, 'casePrice');
    const group = () => (isOfCase ? 'CASE' : this.groupOf(line, column, goods, casePrice));
    const per = this.statedIn(line, column, goods, isOfCase) ?? this.ask(line, column, goods, group());
    const sale = this.salePer(per, goods, line);
    if (!sale) throw line.refuse('PRICE_UNIT_UNFIT', column, { per: per.replace('KILOGRAM', 'kg'), unit: goods.unit });
    return casePrice ? withCasePrice(line, sale, price, casePrice) : sale;
  }

  /** What the row, the heading or the title says. A word that is neither the unit nor the case says nothing. */
  private statedIn(line: PriceLine, column: number, goods: Goods, isOfCase = false): string | undefined {
    const { unit, caseSize = 1 } = goods;
    const isWord = (per: string) => per === unit || means(per, 'piece') || namesCase(line, per);
    const isClear = (per: string) => /\d/.test(per) || measureOf(per) || (!isOfCase && (caseSize === 1 || isWord(per)));
    const inRow = pricedPer.exec(line.text(column))?.[1] ?? withUnitsInWords(line.text('priceUnit'));
    if (inRow && isClear(inRow) && !(isOfCase && line.text('priceUnit') && !/\d|^kg$/i.test(inRow))) return inRow;
    const title = /\d/.test(this.inTitle ?? '') || !unit || isApproximate(unit) ? this.inTitle : undefined;
    const per = perInHeading(this.table.headingOf(column)) || title;
    if (!per || !isClear(per)) return undefined;
    const values = { ...example(line, goods), per };
    const answer = line.ask('PRICE_PER:STATED', ['STATED', 'UNIT', 'CASE'], column, 'STATED', values);
    return answer === 'STATED' ? per : answer;
  }

  private groupOf(line: PriceLine, column: number, goods: Goods, casePrice: number | undefined): Group {
    const { unit, caseSize = 1, isMultipack } = goods;
    if (isApproximate(unit) && amountIn(unit, roughly)?.unit === 'kg')
      return measureOf(line.text('unit')) ? 'KILOGRAM' : 'WEIGHED';
    const fits = (per: string) => addsUp(roughly(line.cell(column)), this.salePer(per, goods, line), casePrice ?? 0);
    if (casePrice) return !fits('UNIT') && fits('KILOGRAM') ? 'KILOGRAM' : caseSize === 1 ? 'SINGLE' : 'UNIT';
    const isOpen = caseSize !== 1 && !this.table.columns.unitPrice?.includes(column) && !isBnn(this.table);
    if ((caseSize !== 1 && means(line.text('unit'), 'wholeCase')) || (isOpen && this.isAboveShop)) return 'CASE';
    if (isOpen && isMultipack) return 'MULTIPACK';
    if (!measureOf(unit) && sizeOf(unit) >= 2 && !isBnn(this.table)) return caseSize === 1 ? 'SACK' : 'SACKS';
    if (caseSize === 1) return unit ? 'SINGLE' : 'NO_UNIT';
    // A list that sells by the "bag" has the price of a bag.
    const isNamed = unit === line.text('unit') && /^\D+$/.test(unit) && !measureOf(unit);
    return isOpen && !this.isBelowShop && !(isNamed && !perInHeading(this.table.headingOf(column))) ? 'COUNT' : 'UNIT';
  }

  private ask(line: PriceLine, column: number, goods: Goods, group: Group): string {
    const ask = (code: string, options: readonly string[], proposed?: string) =>
      line.ask(code, options, column, proposed, example(line, goods));
    if (group === 'WEIGHED') return ask('PRICE_OF_PIECE', ['KILOGRAM', 'PIECE'], this.isPreview ? undefined : 'PIECE');
    if (group === 'MULTIPACK') return ask('PRICE_PER', ['UNIT', 'CASE', 'KILOGRAM', 'WRITTEN']);
    const options = answers[group];
    const hasCase = (goods.caseSize ?? 1) !== 1;
    const proposed = this.isPreview && openGroups.includes(group) ? undefined : options[0];
    // A price for "kg" or "1 l" is that of a kilogram or a litre already.
    const isKilogram = sizeOf(goods.unit) === 1 && group !== 'KILOGRAM';
    if (!hasCase && (isKilogram || group === 'CASE')) return 'UNIT';
    return isKilogram
      ? ask(`PRICE_PER:${group}_OF_KG`, ['UNIT', 'CASE'], proposed)
      : ask(`PRICE_PER:${group}`, options, proposed);
  }

  /** For an answer, or for words such as "kg", "100 g", "100" or "case". Undefined if they don't fit the unit. */
  private salePer(per: string, goods: Goods, line: PriceLine): Sale | undefined {
    const { unit, caseSize = 1 } = goods;
    const measure = per === 'KILOGRAM' ? (amountIn(unit, roughly)?.unit === 'l' ? 'l' : 'kg') : per;
    const priced = amountIn(measure, this.figures.inText);
    if (priced) return saleByMeasure(priced, goods, line, this.figures);
    if (/\d/.test(per))
      return /^[1-9]\d*( ?\p{L}+\.?)?$/u.test(per) ? { ...goods, factor: 1 / parseInt(per) } : undefined;
    // The count beside a tray may be that of its plants.
    if (per === 'WHOLE') return { unit: `${unit || 'piece'} (${decimal(caseSize)})`, factor: 1 };
    // "600 x 1200 matt" is a size.
    if (per === 'WRITTEN') return { unit: `${decimal(caseSize)} x ${unit}`, factor: 1 };
    if (per === 'CASE' || (namesCase(line, per) && wordsOf(per) !== wordsOf(unit)))
      return { ...goods, factor: 1 / caseSize, isOfCase: caseSize !== 1 };
    return { ...goods, unit: unit || (per === 'UNIT' || per === 'PIECE' ? '' : per), factor: 1 };
  }
}

const namesCase = (line: PriceLine, text: string): boolean =>
  means(text, 'case') || text === withUnitsInWords(line.text('caseName'));

const example = (line: PriceLine, { unit, caseSize = 1 }: Goods) => ({
  name: line.text(nameAt(line)).slice(0, 60),
  unit: unit.slice(0, 60) || 'piece',
  count: decimal(caseSize),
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
function withCasePrice(line: PriceLine, sale: Sale, price: number, casePrice: number): Sale {
  if (Math.abs(costOf(price, sale) - casePrice) < 0.005) return sale;
  const byCase = (one: Sale) => ({ ...one, factor: casePrice / price / (one.caseSize ?? 1) });
  if (addsUp(price, sale, casePrice)) return byCase(sale);
  const counted = withCaseOf(casePrice / price / sale.factor, sale, line);
  if ((!sale.caseSize || counted.unit !== sale.unit) && counted.caseSize > 1 && addsUp(price, counted, casePrice)) {
    const answer = line.ask('CASE_FROM_PRICES', ['YES', 'NO'], 'casePrice', 'YES', example(line, counted));
    return byCase(answer === 'YES' ? counted : sale);
  }
  const differing = { ...example(line, sale), expected: decimal(costOf(price, sale)) };
  line.doubt('CASE_PRICE_DIFFERS', 'casePrice', differing);
  const isNear = Math.abs(casePrice / costOf(price, sale) - 1) <= 0.25;
  const code = isNear ? 'TWO_PRICES:NEAR' : 'TWO_PRICES';
  const answer = line.ask(code, ['CASE', 'UNIT'], 'casePrice', isNear ? 'CASE' : undefined, differing);
  return answer === 'CASE' ? byCase(sale) : sale;
}

/** At ten times the unit price, the unit "10 pcs" is a case of ten pieces, and "Potatoes 10 kg" one of ten kilograms. */
function withCaseOf(ratio: number, sale: Sale, line: PriceLine) {
  const { count = '', counted } = packIn(sale.unit) ?? {};
  const inName = sale.unit || sale.caseSize ? undefined : amountIn(line.text(nameAt(line)), roughly);
  const named = counted ? { unit: counted, size: roughly(count) * (sale.caseSize ?? 1) } : inName;
  if (named && Math.abs(named.size / ratio - 1) < 0.02) return { ...sale, unit: named.unit, caseSize: named.size };
  const parts = measureOf(sale.unit) ? 10 : 1;
  return { ...sale, caseSize: Math.round(ratio * parts) / parts };
}
