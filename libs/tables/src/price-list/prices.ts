// Reads the prices of an article: each for one unit, and without tax. A tier is a price that applies from a quantity on.
// The shop price (`priceAlone`) is what a member would pay alone, and savings are measured against it.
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

/** A deposit that is taxed like its goods is listed as they are, with tax or without. */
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

  /** @param listed the price as the list has it */
  read(line: PriceLine, listed: number, sale: Sale, taxRate: number, hasTax: boolean): ArticlePrices {
    const factor = (sale.factor / (hasTax ? 1 + taxRate : 1)) * this.shareAfterDiscount(line);
    const price = listed * factor;
    if (price < smallestFigure) throw line.refuse('NOT_A_FIGURE', undefined, { text: decimal(listed) });
    const unitsPriced = sale.isOfCase ? (sale.caseSize ?? 1) : 1;
    const tiers = [{ from: 0, price }, ...this.lowerPrices(line, factor, unitsPriced)];
    if (!doPricesFall(tiers) || tiers.length > mostTiers)
      throw line.refuse('TIERS_DO_NOT_FALL', 'tierPrice', { code: line.text('code') || line.text('name') });
    const shop = this.shopPrice(line, sale, price);
    const netShopPrice = shop > 0 && taxRate > 0 && this.hasShopTax(line, hasTax) ? shop / (1 + taxRate) : shop;
    if (netShopPrice > 0 && netShopPrice < price) line.doubt('SHOP_PRICE_LOW', 'priceAlone');
    const deposit = this.deposit(line, unitsPriced, sale);
    return {
      tiers: tiers.map((tier) => ({ from: decimal(tier.from), price: decimal(tier.price) })),
      ...(netShopPrice >= smallestFigure && { priceAlone: decimal(netShopPrice) }),
      ...(deposit >= smallestFigure && describeDeposit(line, deposit, taxRate, hasTax)),
    };
  }

  private shareAfterDiscount(line: PriceLine): number {
    const discount = this.figures.in(line, 'discount');
    if (!discount || line.ask('DISCOUNT', ['TAKE_OFF', 'IGNORE'], 'discount') === 'IGNORE') return 1;
    // "5 %", "5" and 0.05 are the same discount.
    const isFraction = discount < 1 && !line.text('discount').includes('%');
    return 1 - (isFraction ? discount : discount / 100);
  }

  /** @param unitsCounted a list that prices whole cases counts its quantities in cases too */
  private lowerPrices(line: PriceLine, factor: number, unitsCounted: number): Tier[] {
    const { tierPrice = [], from: quantities } = this.table.columns;
    return tierPrice
      .toSorted((left, right) => left - right)
      .flatMap((column) => {
        const inHeading = Number(findTierQuantity(this.table.headingOf(column)));
        const from = inHeading || (quantities?.includes(column - 1) ? this.figures.in(line, column - 1) : undefined);
        const price = this.figures.moneyIn(line, column);
        if (!price && (inHeading || !from)) return [];
        if (!price || !from) throw line.refuse('NOT_FILLED', price ? column - 1 : column);
        return { from: from * unitsCounted, price: price * factor };
      });
  }

  /** Reads the shop price of one unit. Returns 0 if the row has none. */
  private shopPrice(line: PriceLine, { unit, caseSize = 1, factor, isOfCase }: Sale, price: number): number {
    const hasOnlyWords = /^[\p{L} .]+$/u.test(line.text('priceAlone'));
    const listed = hasOnlyWords ? 0 : (this.figures.moneyIn(line, 'priceAlone') ?? 0);
    if (listed === 0) return 0;
    const namesCase = mentions(this.shopHeading, 'case');
    if (isOfCase || namesCase || line.cell('casePrice')) {
      const seemsOfCase = measureOf(unit) ? listed >= price * caseSize : this.isShopPriceOfCase;
      return (
        listed * askForShopFactor(line, { basis: 'CASE', factor: 1 / caseSize, isLikely: namesCase || seemsOfCase })
      );
    }
    // Beside a price for 100 g, the shop price can be for 100 g too. The one that is nearer to our price is proposed.
    const distanceTo = (shopPrice: number) => Math.abs(Math.log(shopPrice / price));
    const isLikely = distanceTo(listed * factor) < distanceTo(listed);
    return listed * askForShopFactor(line, { basis: 'SAME', factor, isLikely });
  }

  /** Recommended prices mostly include tax, whatever the list's own prices do. */
  private hasShopTax(line: PriceLine, hasTax: boolean): boolean {
    const byHeading = includesTax(this.shopHeading) || (hasTax && !mentions(this.shopHeading, 'net')) ? 'YES' : 'NO';
    const isOpen = byHeading === 'NO' && this.known.isPreview && mentions(this.shopHeading, 'recommended');
    return line.ask(`SHOP_TAX:${byHeading}`, ['YES', 'NO'], 'priceAlone', isOpen ? undefined : byHeading) === 'YES';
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
