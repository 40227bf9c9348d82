// Reads the prices of an article, and converts each into the price of one unit without tax. For example, 12.84 for a
// case of 6 with 7 % tax becomes 2.00. A tier is a price that applies from a quantity on. The shop price (`priceAlone`)
// is what a member would pay alone, and savings are measured against it.
// `line.ask` returns the person's answer, or else the proposed answer in its fourth argument. If there is neither, it
// throws, and the row waits.
import { findTierQuantity } from './columns';
import { decimal, holdsMostly, estimateFigure, smallestFigure, type Figures } from './figures';
import { estimateCaseSize } from './goods';
import type { ListedArticle, PriceLine, PriceListKnown, PriceTable } from './meanings';
import { measureOf } from './packs';
import type { Sale } from './sale-cost';
import { includesTax, means, mentions } from './words';

type ArticlePrices = Pick<ListedArticle, 'tiers' | 'priceAlone' | 'deposit' | 'depositTaxRate'>;

interface Tier {
  readonly from: number;
  readonly price: number;
}

const mostTiers = 5;

/** Whether each tier begins at a higher quantity than the one before, and is not dearer. */
const doPricesFall = (tiers: readonly Tier[]): boolean =>
  tiers.every((tier, index) => {
    const previous = tiers[index - 1];
    return !previous || (tier.from > previous.from && tier.price <= previous.price);
  });

/**
 * Asks whether deposits are taxed like their goods, and returns the deposit's fields. If a taxed deposit stands in a
 * list whose prices include tax, the tax is taken off the deposit too.
 */
function describeDeposit(line: PriceLine, deposit: number, taxRate: number, hasTax: boolean) {
  const isTaxed = taxRate > 0 && line.ask('DEPOSIT_TAX', ['NONE', 'AS_GOODS'], undefined, 'NONE') === 'AS_GOODS';
  if (!isTaxed) return { deposit: decimal(deposit) };
  return { deposit: decimal(hasTax ? deposit / (1 + taxRate) : deposit), depositTaxRate: decimal(taxRate) };
}

/** What a shop price may be for, other than one unit: the case, or the same amount as the list's own price. */
interface ShopBasis {
  readonly basis: 'CASE' | 'SAME';
  /** Turns a price with this basis into that of one unit. */
  readonly factor: number;
  readonly isLikely: boolean;
}

/** Asks what the shop price is for, and returns the factor that turns it into the price of one unit. */
function askForShopFactor(line: PriceLine, { basis, factor, isLikely }: ShopBasis): number {
  if (factor === 1) return 1;
  const code = isLikely ? `SHOP_PRICE_PER:${basis}` : `SHOP_PRICE_PER:UNIT_OR_${basis}`;
  const answer = line.ask(code, ['UNIT', basis], 'priceAlone', isLikely ? basis : 'UNIT');
  return answer === basis ? factor : 1;
}

export class Prices {
  private readonly shopHeading;
  private readonly isShopPriceOfCase;

  constructor(
    private readonly table: PriceTable,
    private readonly figures: Figures,
    private readonly known: PriceListKnown,
    column: number,
  ) {
    this.shopHeading = table.headingOf(table.columns.priceAlone?.[0] ?? -1);
    // A shop price is rarely below the list's price. So if it reaches the price of the case, it is for the case.
    this.isShopPriceOfCase = holdsMostly(table, (line) => {
      const ratio =
        estimateFigure(line.cell('priceAlone')) / estimateFigure(line.cell('casePrice') || line.cell(column));
      return ratio > 0 && (estimateCaseSize(line) > 1 || line.cell('unitPrice')) ? ratio >= 1 : undefined;
    });
  }

  /** Reads the tiers, the shop price and the deposit of a row. `listedPrice` is the price as the list has it. */
  read(line: PriceLine, listedPrice: number, sale: Sale, taxRate: number, hasTax: boolean): ArticlePrices {
    const factor = (sale.factor / (hasTax ? 1 + taxRate : 1)) * this.shareAfterDiscount(line);
    const price = listedPrice * factor;
    if (price < smallestFigure) throw line.refuse('NOT_A_FIGURE', undefined, { text: decimal(listedPrice) });
    const unitsPriced = sale.isOfCase ? (sale.caseSize ?? 1) : 1;
    const tiers = [{ from: 0, price }, ...this.lowerPrices(line, factor, unitsPriced)];
    if (!doPricesFall(tiers) || tiers.length > mostTiers)
      throw line.refuse('TIERS_DO_NOT_FALL', 'tierPrice', { code: line.text('code') || line.text('name') });
    const listedShopPrice = this.shopPrice(line, sale, price);
    const netShopPrice =
      listedShopPrice > 0 && taxRate > 0 && this.hasShopTax(line, hasTax)
        ? listedShopPrice / (1 + taxRate)
        : listedShopPrice;
    if (netShopPrice > 0 && netShopPrice < price) line.doubt('SHOP_PRICE_LOW', 'priceAlone');
    const deposit = this.deposit(line, unitsPriced, sale);
    return {
      tiers: tiers.map((tier) => ({ from: decimal(tier.from), price: decimal(tier.price) })),
      ...(netShopPrice >= smallestFigure && { priceAlone: decimal(netShopPrice) }),
      ...(deposit >= smallestFigure && describeDeposit(line, deposit, taxRate, hasTax)),
    };
  }

  /** Returns the share of the price that is left after the row's discount, such as 0.95 for 5 %. */
  private shareAfterDiscount(line: PriceLine): number {
    const discount = this.figures.in(line, 'discount');
    if (!discount || line.ask('DISCOUNT', ['TAKE_OFF', 'IGNORE'], 'discount') === 'IGNORE') return 1;
    // "5 %", "5" and 0.05 are the same discount.
    const isFraction = discount < 1 && !line.text('discount').includes('%');
    return 1 - (isFraction ? discount : discount / 100);
  }

  /**
   * Reads the row's tiers. Each has its quantity in its heading, or in the column before its price.
   * @param factor turns a listed price into the price of one unit without tax
   * @param unitsCounted the units that a listed quantity of 1 stands for. A list that prices cases counts in cases.
   */
  private lowerPrices(line: PriceLine, factor: number, unitsCounted: number): Tier[] {
    const { tierPrice = [], from: quantities } = this.table.columns;
    return tierPrice
      .toSorted((left, right) => left - right)
      .flatMap((column) => {
        const quantityInHeading = Number(findTierQuantity(this.table.headingOf(column)));
        const from =
          quantityInHeading || (quantities?.includes(column - 1) ? this.figures.in(line, column - 1) : undefined);
        const price = this.figures.moneyIn(line, column);
        if (!price && (quantityInHeading || !from)) return [];
        if (!price || !from) throw line.refuse('NOT_FILLED', price ? column - 1 : column);
        return { from: from * unitsCounted, price: price * factor };
      });
  }

  /** Reads the shop price of one unit. Returns 0 if the row has none. */
  private shopPrice(line: PriceLine, { unit, caseSize = 1, factor, isOfCase }: Sale, price: number): number {
    const hasOnlyWords = /^[\p{L} .]+$/u.test(line.text('priceAlone'));
    const listedPrice = hasOnlyWords ? 0 : (this.figures.moneyIn(line, 'priceAlone') ?? 0);
    if (listedPrice === 0) return 0;
    const namesCase = mentions(this.shopHeading, 'case');
    if (isOfCase || namesCase || line.cell('casePrice')) {
      const seemsOfCase = measureOf(unit) ? listedPrice >= price * caseSize : this.isShopPriceOfCase;
      return (
        listedPrice *
        askForShopFactor(line, { basis: 'CASE', factor: 1 / caseSize, isLikely: namesCase || seemsOfCase })
      );
    }
    // Beside a price for 100 g, the shop price can be for 100 g too, or for one unit. The reading is proposed that
    // brings the shop price nearer to the list's price of one unit.
    const distanceTo = (shopPrice: number) => Math.abs(Math.log(shopPrice / price));
    const isLikely = distanceTo(listedPrice * factor) < distanceTo(listedPrice);
    return listedPrice * askForShopFactor(line, { basis: 'SAME', factor, isLikely });
  }

  /**
   * Asks whether the shop prices include tax. The heading and the list's own prices propose the answer. Recommended
   * prices mostly include tax, so a preview does not propose "no" for them.
   */
  private hasShopTax(line: PriceLine, hasTax: boolean): boolean {
    const likelyAnswer = includesTax(this.shopHeading) || (hasTax && !mentions(this.shopHeading, 'net')) ? 'YES' : 'NO';
    const needsAnswer = likelyAnswer === 'NO' && this.known.isPreview && mentions(this.shopHeading, 'recommended');
    return (
      line.ask(`SHOP_TAX:${likelyAnswer}`, ['YES', 'NO'], 'priceAlone', needsAnswer ? undefined : likelyAnswer) ===
      'YES'
    );
  }

  /** Reads the deposit of one unit, with its share of the case's deposit. Returns 0 if the row has none. */
  private deposit(line: PriceLine, unitsPriced: number, { caseSize = 1 }: Sale): number {
    const deposit = this.readDepositCell(line, 'deposit');
    const caseDeposit = this.readDepositCell(line, 'caseDeposit');
    const isOfCase =
      deposit > 0 && unitsPriced !== 1 && line.ask('DEPOSIT_PER', ['UNIT', 'CASE'], 'deposit') === 'CASE';
    const isShared =
      caseDeposit > 0 && line.ask('CASE_DEPOSIT', ['SHARE', 'IGNORE'], 'caseDeposit', 'SHARE') === 'SHARE';
    return (isOfCase ? deposit / unitsPriced : deposit) + (isShared ? caseDeposit / caseSize : 0);
  }

  /** Words such as "yes" name no amount, so they count as 0 and the row gets a doubt. */
  private readDepositCell(line: PriceLine, meaning: 'deposit' | 'caseDeposit'): number {
    const text = line.text(meaning);
    if (means(text, 'no')) return 0;
    const isInWords = /^\p{L}{2}/u.test(text) && !text.includes(this.known.currency);
    if (!isInWords) return this.figures.moneyIn(line, meaning) ?? 0;
    line.doubt('DEPOSIT_UNKNOWN', meaning);
    return 0;
  }
}
