// What one member pays in a round, and what it saves.
import { sumBy } from 'es-toolkit';
import { Decimal, ifSet, sumMinor } from '@jointly/kernel';
import { taxOnLines, type BilledLine } from '../../../invoices/content';
import { roundedPart } from '../../../parts/tax';
import type { Sums } from '../events/billing';
import { isDepositOnly, sharesCharges } from '../extras/articles';
import { minorAt, type Article } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import type { Basket, MemberBill, Round } from '../state';
import { takenBy } from './quantities';
import { merged, takenBack } from './correction';
import { membersPrices } from './invoice';
import { depositAmounts } from './order';
import { reliefLines } from './relief';

export const noSums: Sums = { goods: 0, freight: 0, fee: 0, tax: 0, total: 0, covered: 0, alone: 0, saving: 0 };

/** Makes the function that prices what a member takes. */
export function basketPricer(round: Round, articles: Articles): (basket: Basket) => BilledLine[] {
  const priceOf = membersPrices(round);
  return (basket) =>
    [...takenBy(round, basket)].flatMap(([code, quantity]) => {
      if (quantity === '0') return [];
      const article = articles.get(code)!;
      const { name, unit } = article;
      const { unitPrice, taxRate } = priceOf(article);
      const minor = minorAt(unitPrice, quantity);
      return { kind: 'GOODS', code, name, quantity, unit, unitPrice: unitPrice.amount, minor, taxRate };
    });
}

/** The goods that bear freight and free lines. */
export const deliveredAmong = (round: Round, goods: readonly BilledLine[]): BilledLine[] =>
  goods.filter(({ code }) => sharesCharges(round, code));

/** The deposit on a quantity of an article, if it has one. */
function depositLines(article: Article, quantity: string, kind: 'DEPOSIT' | 'EMPTIES'): BilledLine[] {
  const { code, name, unit, deposit } = article;
  return depositAmounts(article, quantity).map((amount) => ({
    kind,
    code,
    name,
    quantity,
    unit,
    unitPrice: deposit!.amount,
    ...amount,
  }));
}

const emptiesOf = ({ empties }: Round, articles: Articles, { enterpriseId }: Basket): BilledLine[] =>
  [...(empties?.get(enterpriseId)?.sortBy((_line, code) => code) ?? [])]
    .flatMap(([code, { quantity }]) => depositLines(articles.get(code)!, quantity, 'EMPTIES'))
    .map(takenBack);

/** A member's goods, and its parts of the freight and of the free lines. */
interface Parts {
  readonly goodsLines: readonly BilledLine[];
  readonly freight: number;
  readonly sharedLines: readonly BilledLine[];
}

/** The member's whole invoice. Without goods, it has only the empties that the member returned. */
export function billOf(round: Round, articles: Articles, basket: Basket, parts: Parts): Omit<MemberBill, 'billingId'> {
  const { terms, salesTax } = round;
  const { goodsLines, sharedLines } = parts;
  const goods = sumMinor(goodsLines);
  const shared = sumMinor(sharedLines);
  const delivered = deliveredAmong(round, goodsLines);
  const freight = delivered.length > 0 ? parts.freight : 0;
  const feeOn = (minor: number) => roundedPart(Math.max(0, minor + freight + shared), round.fee).toNumber();
  const fee = feeOn(goods);
  const charged: BilledLine[] = [
    ...goodsLines,
    ...goodsLines.flatMap(({ code, quantity }) => depositLines(articles.get(code!)!, quantity!, 'DEPOSIT')),
    { kind: 'FREIGHT', minor: freight, taxRate: terms.freightTaxRate },
    ...sharedLines,
    { kind: 'FEE', minor: fee, ...ifSet({ taxRate: salesTax }) },
  ];
  const relief = reliefLines(round, articles, basket, charged);
  const shown = charged.filter(({ kind, code }) => kind !== 'GOODS' || !isDepositOnly(round, code));
  const lines = merged([...shown, ...relief, ...emptiesOf(round, articles, basket)]);
  const net = sumMinor(lines);
  const tax = taxOnLines(lines);
  const other = net - goods - freight - fee;
  const saving = computeSaving(
    round,
    delivered,
    articles,
    freight + feeOn(sumMinor(delivered)) + shared - Math.min(-sumMinor(relief), Math.max(0, shared)),
  );
  const sums = { goods, freight, fee, ...(other !== 0 && { other }), tax, total: net + tax, ...saving };
  return { lines: salesTax === undefined ? withTaxAsCost(lines, tax) : lines, sums };
}

/** An association that is not registered for tax may state none, so it passes the supplier's tax on as a cost. */
const withTaxAsCost = (lines: readonly BilledLine[], tax: number): BilledLine[] =>
  merged([...lines.map(({ taxRate: _taxRate, ...line }) => line), { kind: 'SUPPLIER_TAX', minor: tax }]);

/**
 * The saving against the prices alone. Only goods that have such a price count (`covered`), together with their
 * proportional part of freight, shared lines and fee. An unproven price on a proven list counts as none.
 */
function computeSaving(
  { unprovenArticles = [] }: Round,
  lines: readonly BilledLine[],
  articles: Articles,
  charges: number,
) {
  const priceAloneOf = ({ code }: BilledLine) => articles.get(code!)!.priceAlone;
  const compared = lines.filter((line) => priceAloneOf(line) && !unprovenArticles.includes(line.code ?? ''));
  const covered = sumMinor(compared);
  if (covered === 0) return { covered, alone: 0, saving: 0 };
  const alone = sumBy(compared, (line) => minorAt(priceAloneOf(line)!, line.quantity!));
  const theirCharges = new Decimal(charges).times(covered).div(sumMinor(lines)).round().toNumber();
  return { covered, alone, saving: alone - covered - theirCharges };
}
