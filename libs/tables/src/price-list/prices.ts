// Reads the prices of an article, and converts each into the price of one unit without tax. For example, 12.84 for a
// case of 6 with 7 % tax becomes 2.00. A tier is a price that applies from a quantity on. The shop price (`priceAlone`)
// is what a member would pay alone, and savings are measured against it.
// `line.ask` returns the person's answer, or else the proposed answer in its fourth argument. If there is neither, it
// throws, and the row waits.
// `askOrGuess` returns the answer, or else `likely`. With `isOpen`, the row is taken only once the person answers.
// `isPreview` means that a person sees the result before the import. The list is read again after each answer.
import { isPercentage, looksLikePercentage } from '../list/percentages';
import { isBnn } from './bnn';
import { findTierQuantity } from './columns';
import { decimal, holdsMostly, estimateFigure, smallestFigure, type Figures } from './figures';
import { estimateCaseSize } from './goods';
import { askAgainstHeading, askOrGuess, prepareFiguresQuestion } from './guesses';
import type { ListedArticle, PriceLine, PriceListKnown, PriceTable } from './meanings';
import { measureOf } from './packs';
import type { Sale } from './sale-cost';
import { estimateHighestPrice, exceedsTypingError, listTellingLines } from './unfit-amounts';
import { excludesTax, findSignOfMoney, includesTax, means, mentions, type SignOfMoney } from './words';

type ArticlePrices = Pick<ListedArticle, 'tiers' | 'priceAlone' | 'deposit' | 'depositTaxRate'>;

interface Tier {
  readonly from: number;
  readonly price: number;
}

const mostTiers = 5;

const withoutTax = (amount: number, taxRate: number): number => amount / (1 + taxRate);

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
function describeDeposit(line: PriceLine, deposit: number, taxRate: number, hasTax: boolean, known: PriceListKnown) {
  const untaxedDeposit = { deposit: decimal(deposit) };
  const areGoodsTaxed = taxRate > 0;
  if (!areGoodsTaxed) return untaxedDeposit;

  const noExampleCell = undefined;
  const guess = { likely: 'NONE', isOpen: known.isPreview };
  const answer = askOrGuess(line, 'DEPOSIT_TAX', ['NONE', 'AS_GOODS'], noExampleCell, guess);
  if (answer !== 'AS_GOODS') return untaxedDeposit;

  const netDeposit = hasTax ? withoutTax(deposit, taxRate) : deposit;
  return { deposit: decimal(netDeposit), depositTaxRate: decimal(taxRate) };
}

/** What a shop price may be for, other than one unit: the case, or the same amount as the list's own price. */
interface ShopBasis {
  readonly basis: 'CASE' | 'SAME';
  /** Turns a price with this basis into that of one unit. */
  readonly toUnitPrice: number;
  /** Whether this basis is likelier than one unit. */
  readonly isLikely: boolean;
}

/** Asks what the shop price is for, and returns the factor that turns it into the price of one unit. */
function askForShopFactor(line: PriceLine, { basis, toUnitPrice, isLikely }: ShopBasis, isPreview = false): number {
  // Both answers would give the same price.
  if (toUnitPrice === 1) return 1;
  const code = isLikely ? `SHOP_PRICE_PER:${basis}` : `SHOP_PRICE_PER:UNIT_OR_${basis}`;
  const isStated = isBnn(line.table) || mentions(line.table.headingFor('priceAlone'), isLikely ? 'case' : 'piece');
  const guess = { likely: isLikely ? basis : 'UNIT', isOpen: isPreview && !isStated };
  const answer = askOrGuess(line, code, ['UNIT', basis], 'priceAlone', guess);
  return answer === basis ? toUnitPrice : 1;
}

/**
 * Whether most shop prices of a table reach the price of the case. They are then likely to be for the case, since a
 * shop is rarely cheaper than the supplier. Only the rows that seem to have a case are compared.
 */
function doShopPricesReachCasePrices(table: PriceTable, priceColumn: number): boolean {
  return holdsMostly(table, (line) => {
    const shopPrice = estimateFigure(line.cell('priceAlone'));
    const casePrice = estimateFigure(line.cell('casePrice') || line.cell(priceColumn));
    const ratio = shopPrice / casePrice;
    const isComparable = ratio > 0 && (estimateCaseSize(line) > 1 || line.cell('unitPrice'));
    return isComparable ? ratio >= 1 : undefined;
  });
}

/**
 * Whether the discounts below a heading for amounts can only be percentages: all are written as such, and as amounts
 * some would exceed the price, as 5 beside 2.00 would. Below "Discount value", one such row is enough. Below
 * "Discount (€)" it may be a typing error.
 */
function canOnlyBePercentages(table: PriceTable, priceColumn: number, sign: SignOfMoney): boolean {
  const lines = listTellingLines(table, 'discount', priceColumn);
  if (!lines.every((line) => looksLikePercentage(line.text('discount')))) return false;
  const unfitLines = lines.filter(
    (line) => estimateFigure(line.cell('discount')) > estimateHighestPrice(line, priceColumn),
  );
  return sign === 'certain' ? exceedsTypingError(unfitLines, lines) : unfitLines.length > 0;
}

/** Reads the prices in the rows of one table. */
export class Prices {
  private readonly shopHeading;
  private readonly discountSign;
  private readonly areDiscountsAmounts;
  private readonly discountFigures;
  private readonly isShopPriceOfCase;

  constructor(
    private readonly table: PriceTable,
    private readonly figures: Figures,
    private readonly known: PriceListKnown,
    priceColumn: number,
  ) {
    this.shopHeading = table.headingFor('priceAlone');
    this.discountSign = findSignOfMoney(table.headingFor('discount'), known.currency);
    this.areDiscountsAmounts = this.discountSign && !canOnlyBePercentages(table, priceColumn, this.discountSign);
    const seemAmounts = this.areDiscountsAmounts || table.hasMostly('discount', (text) => /\p{Sc}/u.test(text));
    this.discountFigures = prepareFiguresQuestion(table, 'discount', seemAmounts);
    this.isShopPriceOfCase = doShopPricesReachCasePrices(table, priceColumn);
  }

  /**
   * Reads the tiers, the shop price and the deposit of a row.
   * @param listedPrice is the price as the list has it
   * @param sale has the goods, and the `factor` that turns the listed price into that of one unit
   * @param hasTax says whether the listed price includes tax
   */
  read(line: PriceLine, listedPrice: number, sale: Sale, taxRate: number, hasTax: boolean): ArticlePrices {
    const factorWithoutTax = hasTax ? withoutTax(sale.factor, taxRate) : sale.factor;
    const { share = 0, amount = 0 } = this.readDiscount(line);
    const toNetUnitPrice = (price: number) => (price - amount) * (factorWithoutTax * (1 - share));
    const netUnitPrice = toNetUnitPrice(listedPrice);
    const wholeRow = undefined;
    if (netUnitPrice < smallestFigure) throw line.refuse('NOT_A_FIGURE', wholeRow, { text: decimal(listedPrice) });

    const unitsPriced = sale.isOfCase ? (sale.caseSize ?? 1) : 1;
    const tiers = [{ from: 0, price: netUnitPrice }, ...this.readTiers(line, toNetUnitPrice, unitsPriced)];
    if (!doPricesFall(tiers) || tiers.length > mostTiers)
      throw line.refuse('TIERS_DO_NOT_FALL', 'tierPrice', { code: line.text('code') || line.text('name') });

    const shopPrice = this.readShopPrice(line, sale, netUnitPrice);
    const isShopPriceTaxed = shopPrice > 0 && taxRate > 0 && this.askAboutShopTax(line, hasTax);
    const netShopPrice = isShopPriceTaxed ? withoutTax(shopPrice, taxRate) : shopPrice;
    const isShopCheaper = netShopPrice > 0 && netShopPrice < netUnitPrice - smallestFigure;
    if (isShopCheaper) line.doubt('SHOP_PRICE_LOW', 'priceAlone');

    const deposit = this.readDeposit(line, unitsPriced, sale);
    return {
      tiers: tiers.map((tier) => ({ from: decimal(tier.from), price: decimal(tier.price) })),
      ...(netShopPrice >= smallestFigure && { priceAlone: decimal(netShopPrice) }),
      ...(deposit >= smallestFigure && describeDeposit(line, deposit, taxRate, hasTax, this.known)),
    };
  }

  /** Returns what is taken off a listed price: a `share` such as 0.05, or an `amount`. */
  private readDiscount(line: PriceLine): { share?: number; amount?: number } {
    const text = line.text('discount');
    const isBareFigure = /[1-9]/.test(text) && !text.includes('%');
    const kind = isBareFigure ? this.discountFigures.ask(line) : undefined;
    const discount = kind === 'AMOUNTS' ? this.figures.moneyIn(line, 'discount') : this.figures.in(line, 'discount');
    if (!discount || line.ask('DISCOUNT', ['TAKE_OFF', 'IGNORE'], 'discount') === 'IGNORE') return {};
    if (kind === 'AMOUNTS') return { amount: discount };
    if (this.discountSign && isBareFigure) {
      if (!this.areDiscountsAmounts) line.doubt('READ_AS_PERCENTAGE', 'discount');
      else if (!kind) throw line.refuse('DISCOUNT_IS_AMOUNT', 'discount');
    }
    return { share: isPercentage(line, 'discount', discount) ? discount / 100 : discount };
  }

  /**
   * Reads the row's tiers. Each has its quantity in a column, or else in its heading.
   * @param toNetUnitPrice turns a listed price into the price of one unit without tax
   * @param unitsPriced the units that a listed quantity of 1 stands for. A list that prices cases counts in cases.
   */
  private readTiers(line: PriceLine, toNetUnitPrice: (price: number) => number, unitsPriced: number): Tier[] {
    const priceColumns = this.table.columnsFor('tierPrice').sort((left, right) => left - right);
    const quantityColumns = this.table.columnsFor('from').sort((left, right) => left - right);
    const tiers: Tier[] = [];
    for (const [position, priceColumn] of priceColumns.entries()) {
      const arePaired = quantityColumns.length === priceColumns.length;
      const quantityColumn = arePaired
        ? quantityColumns[position]
        : quantityColumns.find((at) => at === priceColumn - 1);
      const quantityInHeading = Number(findTierQuantity(this.table.headingOf(priceColumn)));
      const quantityInRow = this.figures.in(line, quantityColumn);
      const price = this.figures.moneyIn(line, priceColumn);
      if (!price && !quantityInRow) continue;

      const quantity = quantityInRow || quantityInHeading;
      const emptyColumn = price ? (quantityColumn ?? priceColumn - 1) : priceColumn;
      if (!price || !quantity) throw line.refuse('NOT_FILLED', emptyColumn);
      if (toNetUnitPrice(price) < smallestFigure) throw line.refuse('NOT_A_FIGURE', priceColumn);
      tiers.push({ from: quantity * unitsPriced, price: toNetUnitPrice(price) });
    }
    return tiers;
  }

  /** Reads the shop price of one unit. Returns 0 if the row has none. */
  private readShopPrice(line: PriceLine, sale: Sale, netUnitPrice: number): number {
    const hasOnlyWords = /^[\p{L} .]+$/u.test(line.text('priceAlone'));
    if (hasOnlyWords) return 0;
    const listedShopPrice = this.figures.moneyIn(line, 'priceAlone');
    if (!listedShopPrice) return 0;
    // Beside a price for 100 g, a heading that names the case must not rule out a shop price for 100 g.
    const mayBeSame = sale.factor !== 1 && !sale.isOfCase && mentions(this.shopHeading, 'case');
    if (mayBeSame && askAgainstHeading(line, 'SHOP_PRICE_PER', ['SAME'], 'priceAlone'))
      return listedShopPrice * sale.factor;
    const basis = this.findShopBasis(line, sale, listedShopPrice, netUnitPrice);
    return listedShopPrice * askForShopFactor(line, basis, this.known.isPreview);
  }

  private findShopBasis(line: PriceLine, sale: Sale, listedShopPrice: number, netUnitPrice: number): ShopBasis {
    const { unit, caseSize = 1 } = sale;
    const headingNamesCase = mentions(this.shopHeading, 'case');
    const rowHasCasePrice = sale.isOfCase || Boolean(line.cell('casePrice'));
    if (headingNamesCase || rowHasCasePrice) {
      // Goods that are sold by a measure, such as "kg", are judged by their own row. Others follow the whole table.
      const reachesCasePrice = measureOf(unit) ? listedShopPrice >= netUnitPrice * caseSize : this.isShopPriceOfCase;
      return { basis: 'CASE', toUnitPrice: 1 / caseSize, isLikely: headingNamesCase || reachesCasePrice };
    }
    // Beside a price for 100 g, the shop price can be for 100 g too, or for one unit. The reading is proposed that
    // brings the shop price nearer to the list's price of one unit.
    const distanceTo = (shopPrice: number) => Math.abs(Math.log(shopPrice / netUnitPrice));
    const isLikely = distanceTo(listedShopPrice * sale.factor) < distanceTo(listedShopPrice);
    return { basis: 'SAME', toUnitPrice: sale.factor, isLikely };
  }

  /** Asks whether the shop prices include tax. Unless their heading says, they are likely taxed as the list's own. */
  private askAboutShopTax(line: PriceLine, hasTax: boolean): boolean {
    const saysWithTax = includesTax(this.shopHeading);
    const isTaxedLikeListedPrice = hasTax && !mentions(this.shopHeading, 'net');
    const likelyAnswer = saysWithTax || isTaxedLikeListedPrice ? 'YES' : 'NO';
    // `SHOP_TAX:NO` turns into `SHOP_TAX:YES` once the person says that the list's own prices include tax. What they
    // have answered to the first is then proposed for the second.
    const answerSoFar = this.known.isPreview && !saysWithTax ? this.table.report.answerTo('SHOP_TAX:NO') : undefined;
    const isStated = likelyAnswer === 'YES' ? saysWithTax : excludesTax(this.shopHeading);
    const guess = { likely: answerSoFar ?? likelyAnswer, isOpen: this.known.isPreview && !isStated && !answerSoFar };
    const answer = askOrGuess(line, `SHOP_TAX:${likelyAnswer}`, ['YES', 'NO'], 'priceAlone', guess);
    return answer === 'YES';
  }

  /** Reads the deposit of one unit, with its share of the case's deposit. Returns 0 if the row has none. */
  private readDeposit(line: PriceLine, unitsPriced: number, { caseSize = 1 }: Sale): number {
    const listedDeposit = this.readDepositCell(line, 'deposit');
    const caseDeposit = this.readDepositCell(line, 'caseDeposit');

    const mayBeForCase = listedDeposit > 0 && unitsPriced !== 1;
    const isForCase = mayBeForCase && line.ask('DEPOSIT_PER', ['UNIT', 'CASE'], 'deposit') === 'CASE';
    const unitDeposit = isForCase ? listedDeposit / unitsPriced : listedDeposit;
    const hasCaseDeposit = caseDeposit > 0;
    if (!hasCaseDeposit) return unitDeposit;

    const guess = { likely: 'SHARE', isOpen: this.known.isPreview };
    const answer = askOrGuess(line, 'CASE_DEPOSIT', ['SHARE', 'IGNORE'], 'caseDeposit', guess);
    return answer === 'SHARE' ? unitDeposit + caseDeposit / caseSize : unitDeposit;
  }

  /** Words such as "yes" name no amount, so they count as 0 and the row gets a warning. */
  private readDepositCell(line: PriceLine, meaning: 'deposit' | 'caseDeposit'): number {
    const text = line.text(meaning);
    if (means(text, 'no')) return 0;
    const isInWords = /^\p{L}{2}/u.test(text) && !text.includes(this.known.currency);
    if (!isInWords) return this.figures.moneyIn(line, meaning) ?? 0;
    line.doubt('DEPOSIT_UNKNOWN', meaning);
    return 0;
  }
}
