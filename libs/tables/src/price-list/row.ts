// Reads one row of a price list as an article.
import type { Cell } from '../cell';
import { writtenFigure, type WrittenFigure } from '../figure';
import { wordsOf } from '../headings';
import { isMeasured, namesMeasure, type Measure } from '../units';
import type { Column, Layout } from './columns';
import { packingOf, weightIn, type Packing } from './packs';

/** What the person says about a list where the list itself does not. */
export interface PriceListOptions {
  readonly currency: string;
  readonly decimalMark?: '.' | ',' | undefined;
  /** What the price beside a pack such as "6 x 1 l" is for. */
  readonly pricePer?: 'UNIT' | 'CASE' | undefined;
  /** The rate of tax of rows that have none, such as "0.06". */
  readonly taxRate?: string | undefined;
}

/** An article as a list states it. All figures are decimal text, and prices are for one unit. */
export interface ListedArticle {
  readonly code: string;
  readonly name: string;
  readonly section?: string;
  readonly unit: string;
  readonly unitDecimals: number;
  readonly step: string;
  readonly caseSize: string;
  readonly weight?: string;
  readonly taxRate: string;
  readonly tiers: readonly { readonly from: string; readonly price: string }[];
  readonly priceAlone?: string;
}

/** `DECIMAL_MARK`, `PRICE_PER` and `TAX_RATE` ask for the option of that name. */
export type CellReason = 'EMPTY' | 'UNREADABLE' | 'TOO_LONG' | 'DECIMAL_MARK' | 'PRICE_PER' | 'TAX_RATE';

export class WrongCell extends Error {
  constructor(
    readonly reason: CellReason,
    /** The index of its column; absent if the list has no such column. */
    readonly column: number | undefined,
  ) {
    super(reason);
  }
}

export const textIn = (cell: Cell | undefined): string =>
  String(cell ?? '')
    .replace(/\s+/g, ' ')
    .trim();

/** Decimal text with at most six decimals. */
const decimal = (value: number): string => value.toFixed(6).replace(/\.?0+$/, '');

/** Splits "4.00 €/kg" and "Price per kg" before the unit. */
const perUnit = /(?: ?\/ ?| (?:per|par|por|au|le) )(\p{L}+)[.)]?(?: \(.*\))?$/iu;
const emptyMark = /^(?:[-–—]*|n\/?a)$/i;
const exempt = /^(?:exempt|exento|exenta|exonere|none|zero)$/;

export class Row {
  constructor(
    private readonly cells: readonly Cell[],
    private readonly layout: Layout,
    private readonly options: PriceListOptions,
  ) {}

  /** @throws WrongCell */
  article(heading: string | undefined): ListedArticle {
    const { at } = this.layout;
    const name = this.text('name', 120);
    if (name === '') throw new WrongCell('EMPTY', at.name);
    const code = at.code === undefined ? `${name} ${this.text('unit', 60)}`.slice(0, 40).trim() : this.text('code', 40);
    if (code === '') throw new WrongCell('EMPTY', at.code);
    const packing = this.packing();
    const sizes = this.sizes(packing);
    const section = (this.text('section', 200) || heading)?.slice(0, 60);
    const weight = this.weight(packing.unit);
    const prices = this.prices(packing, Number(sizes.caseSize));
    return {
      code,
      name,
      ...(section && { section }),
      ...sizes,
      ...(weight && { weight }),
      taxRate: this.taxRate(),
      ...prices,
    };
  }

  private text(column: Column, longest: number): string {
    const text = textIn(this.cells[this.layout.at[column] ?? -1]);
    if (text.length > longest) throw new WrongCell('TOO_LONG', this.layout.at[column]);
    return text;
  }

  private packing(): Packing {
    const { at, price, priceHeading } = this.layout;
    const [unit, pack] = [this.text('unit', 60), this.text('pack', 60)];
    const pricedBy = perUnit.exec(textIn(this.cells[price]))?.[1] ?? perUnit.exec(priceHeading)?.[1];
    const packing = packingOf(unit, emptyMark.test(pack) ? '' : pack, pricedBy);
    if (!packing) throw new WrongCell('UNREADABLE', at.pack ?? at.unit);
    if (packing.unit.length > 20) throw new WrongCell('TOO_LONG', at.unit ?? at.pack);
    return packing;
  }

  private sizes({ unit, caseSize: written }: Packing) {
    const { at } = this.layout;
    const isNumber = typeof this.cells[at.pack ?? -1] === 'number';
    const stated = isNumber
      ? this.readFigure(at.pack)
      : written && this.requireValue(writtenFigure(written), at.pack ?? at.unit);
    const step = this.readFigure(at.step, { unit }) ?? (Number.isInteger(Number(stated ?? 1)) ? '1' : stated!);
    const unitDecimals = Number(this.readFigure(at.decimals) ?? (isMeasured(unit) ? 3 : 0));
    if (!Number.isInteger(unitDecimals) || unitDecimals > 6) throw new WrongCell('UNREADABLE', at.decimals);
    return { unit, unitDecimals, step, caseSize: stated ?? step };
  }

  private weight(unit: string): string | undefined {
    const { weight: column } = this.layout.at;
    const text = this.text('weight', 60);
    if (!/\p{L}/u.test(text) && !emptyMark.test(text)) return this.readFigure(column);
    const weight = weightIn(emptyMark.test(text) ? unit : text);
    if (!weight) return this.readFigure(column);
    return decimal(Number(this.requireValue(writtenFigure(weight.size), column)) / (weight.inGrams ? 1000 : 1));
  }

  /** "6 %", "6" and 0.06 are the same rate. */
  private taxRate(): string {
    const { tax: column } = this.layout.at;
    const text = this.text('tax', 60);
    if (exempt.test(wordsOf(text))) return '0';
    const figure =
      typeof this.cells[column ?? -1] === 'number'
        ? this.readFigure(column)
        : this.readFigureText(text.replace('%', ''), column);
    if (figure === undefined && this.options.taxRate === undefined) throw new WrongCell('TAX_RATE', column);
    if (figure === undefined) return this.options.taxRate!;
    const rate = text.includes('%') || Number(figure) >= 1 ? Number(figure) / 100 : Number(figure);
    // A rate of 50 % or more is taken for a mistake.
    if (rate >= 0.5) throw new WrongCell('UNREADABLE', column);
    return decimal(rate);
  }

  private prices({ isMultipack }: Packing, caseSize: number): Pick<ListedArticle, 'tiers' | 'priceAlone'> {
    const {
      at,
      price,
      tiers,
      pricePer = this.perInCell() ?? (isMultipack ? this.options.pricePer : 'UNIT'),
    } = this.layout;
    const listPrice = this.price(price);
    if (listPrice === undefined) throw new WrongCell('EMPTY', price);
    if (!pricePer && caseSize !== 1) throw new WrongCell('PRICE_PER', at.pack ?? at.unit);
    const ofUnit = (value: string): string => (pricePer === 'CASE' ? decimal(Number(value) / (caseSize || 1)) : value);
    const lower = tiers.flatMap((tier) => {
      const [from, value] = [
        typeof tier.from === 'number' ? this.readFigure(tier.from) : tier.from.quantity,
        this.price(tier.price),
      ];
      if (value === undefined && (from === undefined || typeof tier.from !== 'number')) return [];
      if (from === undefined || value === undefined)
        throw new WrongCell('EMPTY', from ? tier.price : (tier.from as number));
      // A list that prices whole cases counts its quantities in cases too.
      return { from: pricePer === 'CASE' ? decimal(Number(from) * caseSize) : from, price: ofUnit(value) };
    });
    const alone = this.price(at.priceAlone);
    return { tiers: [{ from: '0', price: ofUnit(listPrice) }, ...lower], ...(alone && { priceAlone: ofUnit(alone) }) };
  }

  /** What a price such as "24.00/case" says that it is for. */
  private perInCell(): 'UNIT' | 'CASE' | undefined {
    const per = perUnit.exec(textIn(this.cells[this.layout.price]))?.[1];
    if (per === undefined) return undefined;
    const isCase =
      /^(?:case|carton|box|pack|colis|caja)$/i.test(per) && wordsOf(per) !== wordsOf(this.text('unit', 60));
    return isCase ? 'CASE' : 'UNIT';
  }

  private price(column: number | undefined): string | undefined {
    const cell = this.cells[column ?? -1];
    const value =
      typeof cell === 'string'
        ? this.readFigureText(textIn(cell).replace(perUnit, ''), column, this.options)
        : this.readFigure(column);
    if (value === '0') throw new WrongCell('UNREADABLE', column);
    return value;
  }

  private readFigure(column: number | undefined, measure?: Measure): string | undefined {
    const cell = this.cells[column ?? -1];
    if (typeof cell !== 'number') return this.readFigureText(textIn(cell), column, measure);
    if (cell < 0 || cell >= 1e12) throw new WrongCell('UNREADABLE', column);
    return decimal(cell);
  }

  private readFigureText(text: string, column: number | undefined, measure?: Measure): string | undefined {
    if (emptyMark.test(text.trim())) return undefined;
    const figure = writtenFigure(text);
    return this.requireValue(figure && namesMeasure(figure.words, measure) ? figure : undefined, column);
  }

  private requireValue(figure: WrittenFigure | undefined, column: number | undefined): string {
    if (!figure || figure.isNegative) throw new WrongCell('UNREADABLE', column);
    const [grouped, fraction] = figure.values;
    if (fraction && !this.options.decimalMark) throw new WrongCell('DECIMAL_MARK', column);
    const { value } = fraction && fraction.mark === this.options.decimalMark ? fraction : grouped!;
    if (!/^\d{1,12}(\.\d{1,6})?$/.test(value)) throw new WrongCell('UNREADABLE', column);
    return value;
  }
}
