// Reads the prices of an article: each for one unit, and without tax.
import { countIn, quantityIn } from './columns';
import { decimal, holdsMostly, roughly, type Figures } from './figures';
import type { ListedArticle, PriceLine, PriceListKnown, PriceTable } from './meanings';
import { amountIn, measureOf } from './packs';
import { isApproximate, saleIn, salePer, type Sale } from './sale';
import { includesTax, means, mentions, pricedPer } from './words';

/** A sale whose listed price is understood. */
export type PricedSale = Sale & { readonly factor: number };

export class Prices {
  /** The column of the list price. */
  readonly column: number;
  private readonly hasTax: boolean;
  private readonly isShopPriceOfCase: boolean;
  /** What the heading or the title says that prices are for. */
  private readonly per: Readonly<Record<'heading' | 'title', string | undefined>>;

  /** @param remarks the title, and the rows with one text */
  constructor(
    private readonly table: PriceTable,
    private readonly figures: Figures,
    private readonly known: PriceListKnown,
    remarks: readonly string[],
  ) {
    const { columns } = table;
    this.column = (['unitPrice', 'price', 'grossPrice', 'casePrice'] as const).flatMap((one) => columns[one] ?? [])[0]!;
    this.hasTax = this.findTax(remarks);
    const aboutPrices = remarks.find(
      (text) =>
        mentions(text, 'price') && /^(?:\d+|kg|kilo)\b/i.test(pricedPer.exec(text)?.[1] ?? '') && !/\d\//.test(text),
    );
    this.per = {
      heading: pricedPer.exec(table.headingOf(this.column))?.[1],
      title: pricedPer.exec(aboutPrices ?? '')?.[1],
    };
    this.isShopPriceOfCase =
      mentions(table.headingOf(columns.priceAlone?.[0] ?? -1), 'case') ||
      holdsMostly(table, (line) => {
        const [ofCase, ofUnit] = [roughly(line.cell('casePrice')), roughly(line.cell('unitPrice'))];
        const ratio = roughly(line.cell('priceAlone')) / (ofCase || ofUnit);
        return ratio > 0 && (countIn(line) > 1 || ofCase > ofUnit) ? ofCase > 0 && ratio >= 1 : undefined;
      });
  }

  private findTax(remarks: readonly string[]): boolean {
    const { columns, chosen, report } = this.table;
    const heading = this.table.headingOf(this.column);
    if (columns.grossPrice?.includes(this.column) || (includesTax(heading) && chosen.get(this.column) !== 'price'))
      return true;
    const isAboutThese = (text: string) =>
      !mentions(text, 'shop') && (mentions(text, 'price') || !mentions(heading, 'net'));
    const text = [heading, this.table.headingOf(columns.tax?.[0] ?? -1), ...remarks].find(
      (one) => includesTax(one) && isAboutThese(one),
    );
    return text !== undefined && report.require('WITH_TAX', ['YES', 'NO'], { text: text.slice(0, 120) }) === 'YES';
  }

  /** The column with the row's price. Without a price for one unit, that of the case counts. */
  columnIn(line: PriceLine): number {
    const columns = [this.column, ...(this.table.columns.casePrice ?? [])];
    const column = means(line.text(this.column), 'soldOut')
      ? undefined
      : columns.find((one) => this.figures.moneyIn(line, one));
    if (column === undefined) throw line.skip('NO_PRICE', this.column);
    return column;
  }

  saleOf(line: PriceLine, column: number): PricedSale {
    const { figures } = this;
    const listed = saleIn(line, figures);
    const isOfCase = this.table.columns.casePrice?.includes(column);
    const per = this.perIn(line, column, listed);
    const sale =
      per && !(isOfCase && per !== listed.unit && !/\d|^kg$/i.test(per)) ? salePer(per, listed, line, figures) : listed;
    if (!sale) throw line.refuse('PRICE_UNIT_UNFIT', column, { per: per!, unit: listed.unit });
    const { caseSize = 1, isMultipack } = sale;
    const isUnclear = isMultipack && caseSize !== 1 && !this.table.columns.unitPrice && !line.cell('casePrice');
    const isCase = () =>
      isOfCase ||
      (isUnclear && line.ask('PRICE_PER', ['UNIT', 'CASE'], line.text('pack') ? 'pack' : 'unit') === 'CASE');
    const priced = { ...sale, factor: sale.factor ?? (isCase() ? 1 / caseSize : 1) };
    return isOfCase ? priced : this.fitToCasePrice(line, figures.moneyIn(line, column)!, priced);
  }

  private perIn(line: PriceLine, column: number, { unit }: Sale): string | undefined {
    const { heading, title } = this.per;
    const per = pricedPer.exec(line.text(column))?.[1] || line.text('priceUnit') || (column === this.column && heading);
    if (per) return per;
    if (title && (/\d/.test(title) || !unit || isApproximate(unit))) return title;
    const isWeighed =
      isApproximate(unit) && amountIn(unit, roughly)?.unit === 'kg' && !this.table.columns.casePrice?.includes(column);
    if (!isWeighed) return undefined;
    if (measureOf(line.text('unit'))) return line.text('unit');
    const proposed = this.known.isPreview ? undefined : 'PIECE';
    return line.ask('PRICE_OF_PIECE', ['KILOGRAM', 'PIECE'], 'unit', proposed) === 'KILOGRAM' ? 'kg' : undefined;
  }

  /** The list states what the case costs, so a reading that contradicts it is wrong. */
  private fitToCasePrice(line: PriceLine, price: number, sale: PricedSale): PricedSale {
    const stated = this.figures.moneyIn(line, 'casePrice');
    const costOf = ({ caseSize = 1, factor }: PricedSale) => price * factor * caseSize;
    if (stated === undefined || Math.abs(costOf(sale) - stated) < 0.005) return sale;
    const size = stated / price;
    const named = amountIn(sale.unit ? '' : line.text('name') || line.text('article'), roughly);
    // "1 x 10 pcs" can have a price for each piece.
    const [, count, counted] = /^(\d+) ?(\p{L}+\.?)$/u.exec(sale.unit) ?? [];
    const readings = [
      sale,
      ...['kg', 'l'].map((per) => (sale.unit ? salePer(per, sale, line, this.figures) : undefined)),
      counted && !measureOf(counted) && { ...sale, unit: counted, caseSize: Number(count) * (sale.caseSize ?? 1) },
      !sale.caseSize && named && { ...sale, unit: named.unit, caseSize: named.size },
      !sale.caseSize && {
        ...sale,
        caseSize: Math.round(size * (measureOf(sale.unit) ? 10 : 1)) / (measureOf(sale.unit) ? 10 : 1),
      },
    ].filter(Boolean) as PricedSale[];
    // The price for one unit is rounded to the cent.
    const fitting = readings.find((one) => Math.abs(costOf(one) - stated) <= 0.0051 * (1 + costOf(one) / price));
    if (!fitting) {
      const values = { expected: decimal(costOf(sale)) };
      if (Math.abs(stated / costOf(sale) - 1) > 0.25) throw line.refuse('CASE_PRICE_DIFFERS', 'casePrice', values);
      line.doubt('CASE_PRICE_DIFFERS', 'casePrice', values);
    }
    const taken = fitting ?? sale;
    return Math.abs(costOf(taken) - stated) < 0.005 ? taken : { ...taken, factor: size / (taken.caseSize ?? 1) };
  }

  read(
    line: PriceLine,
    column: number,
    sale: PricedSale,
    taxRate: number,
  ): Pick<ListedArticle, 'tiers' | 'priceAlone' | 'deposit'> {
    const { figures, table } = this;
    const withoutTax = 1 / (1 + taxRate);
    const factor = sale.factor * (this.hasTax ? withoutTax : 1) * this.shareAfterDiscount(line);
    const price = figures.moneyIn(line, column)! * factor;
    if (price < 0.000_001) throw line.refuse('NOT_A_FIGURE', column);
    const isOfCase = sale.factor === 1 / sale.caseSize! && sale.caseSize !== 1;
    const tiers = [{ from: 0, price }, ...this.lowerPrices(line, factor, isOfCase ? sale.caseSize! : 1)];
    if (
      tiers.some(
        (tier, at) => at > 0 && (tier.from <= tiers[at - 1]!.from || tier.price > tiers[at - 1]!.price || at > 4),
      )
    )
      throw line.refuse('TIERS_DO_NOT_FALL', 'tierPrice', { code: line.text('code') || line.text('name') });
    const hasTax = this.hasTax || includesTax(table.headingOf(table.columns.priceAlone?.[0] ?? -1));
    const alone = this.shopPrice(line, sale, isOfCase) * (hasTax ? withoutTax : 1);
    if (alone > 0 && alone < price) line.doubt('SHOP_PRICE_LOW', 'priceAlone');
    const deposit = this.deposit(line, isOfCase ? sale.caseSize! : 1);
    return {
      tiers: tiers.map((tier) => ({ from: decimal(tier.from), price: decimal(tier.price) })),
      ...(alone >= 0.000_001 && { priceAlone: decimal(alone) }),
      ...(deposit >= 0.000_001 && { deposit: decimal(deposit) }),
    };
  }

  private shareAfterDiscount(line: PriceLine): number {
    const discount = this.figures.in(line, 'discount');
    if (!discount || line.ask('DISCOUNT', ['TAKE_OFF', 'IGNORE'], 'discount') === 'IGNORE') return 1;
    return 1 - (discount < 1 && !line.text('discount').includes('%') ? discount : discount / 100);
  }

  /** @param unitsCounted a list that prices whole cases counts its quantities in cases too */
  private lowerPrices(line: PriceLine, factor: number, unitsCounted: number) {
    const { columns } = this.table;
    return (columns.tierPrice ?? [])
      .toSorted((one, other) => one - other)
      .flatMap((column) => {
        const inHeading = Number(quantityIn(this.table.headingOf(column)));
        const from = inHeading || (columns.from?.includes(column - 1) ? this.figures.in(line, column - 1) : undefined);
        const price = this.figures.moneyIn(line, column);
        if (!price && (inHeading || !from)) return [];
        if (!price || !from) throw line.refuse('NOT_FILLED', price ? column - 1 : column);
        return { from: from * unitsCounted, price: price * factor };
      });
  }

  /** 0 for none. Shops sell single units, so their price is for the case only if the figures show it. */
  private shopPrice(line: PriceLine, { caseSize = 1, factor }: PricedSale, isOfCase: boolean): number {
    const price = /^[\p{L} .]+$/u.test(line.text('priceAlone')) ? 0 : (this.figures.moneyIn(line, 'priceAlone') ?? 0);
    const answeredCase = isOfCase && !this.table.columns.casePrice && price >= roughly(line.cell(this.column));
    if (this.isShopPriceOfCase || answeredCase) return price / caseSize;
    return isOfCase || line.cell('casePrice') || !/\d/.test(this.per.heading ?? line.text('priceUnit'))
      ? price
      : price * factor;
  }

  /** 0 for none. */
  private deposit(line: PriceLine, unitsPriced: number): number {
    const text = line.text('deposit');
    if (means(text, 'no')) return 0;
    if (/^\p{L}{2}/u.test(text) && !text.includes(this.known.currency)) {
      line.doubt('DEPOSIT_UNKNOWN', 'deposit');
      return 0;
    }
    const deposit = this.figures.moneyIn(line, 'deposit') ?? 0;
    const isOfCase =
      deposit > 0 && unitsPriced !== 1 && line.ask('DEPOSIT_PER', ['UNIT', 'CASE'], 'deposit') === 'CASE';
    return isOfCase ? deposit / unitsPriced : deposit;
  }
}
