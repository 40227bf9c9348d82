// What one member pays in a round, and what it saves.
import { sumBy } from 'es-toolkit';
import { Decimal, ifSet } from '@jointly/kernel';
import { computeTaxes, type BilledLine } from '../../../invoices/content';
import { roundedPart } from '../../../parts/tax';
import type { Sums } from '../events/billing';
import { minorAt } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import type { Basket, MemberBill, Round } from '../state';
import { takenBy } from './allotment';
import { membersPrices } from './invoice';

export const noSums: Sums = { goods: 0, freight: 0, fee: 0, tax: 0, total: 0, covered: 0, alone: 0, saving: 0 };

export const sumOfLines = (lines: readonly BilledLine[]): number => sumBy(lines, ({ minor }) => minor);

/** Makes the function that prices what a member takes. */
export function basketPricer(round: Round, articles: Articles): (basket: Basket) => BilledLine[] {
  const priceOf = membersPrices(round, articles);
  return (basket) =>
    [...takenBy(round, basket)].flatMap(([code, quantity]) => {
      if (quantity === '0') return [];
      const article = articles.get(code)!;
      const [{ name, unit }, { unitPrice, taxRate }] = [article, priceOf(article)];
      const minor = minorAt(unitPrice, quantity);
      return { kind: 'GOODS', code, name, quantity, unit, unitPrice: unitPrice.amount, minor, taxRate };
    });
}

/** The member's whole invoice for these goods and its part of the freight. It is empty without goods. */
export function billOf(
  round: Round,
  articles: Articles,
  goodsLines: BilledLine[],
  freight: number,
): Omit<MemberBill, 'billingId'> {
  if (goodsLines.length === 0) return { lines: [], sums: noSums };
  const { terms, salesTax } = round;
  const goods = sumOfLines(goodsLines);
  const fee = roundedPart(goods + freight, round.fee).toNumber();
  const charges: BilledLine[] = [
    { kind: 'FREIGHT', minor: freight, taxRate: terms.freightTaxRate },
    { kind: 'FEE', minor: fee, ...ifSet({ taxRate: salesTax }) },
  ];
  const lines = [...goodsLines, ...charges.filter(({ minor }) => minor > 0)];
  const tax = sumBy(computeTaxes(lines), (each) => each.tax);
  const sums = {
    goods,
    freight,
    fee,
    tax,
    total: goods + freight + fee + tax,
    ...computeSaving(goodsLines, articles, freight + fee),
  };
  return { lines: salesTax === undefined ? withTaxAsCost(lines, tax) : lines, sums };
}

/** An association that is not registered for tax may state none, so it passes the supplier's tax on as a cost. */
const withTaxAsCost = (lines: readonly BilledLine[], tax: number): BilledLine[] => [
  ...lines.map(({ taxRate: _taxRate, ...line }) => line),
  ...(tax > 0 ? [{ kind: 'SUPPLIER_TAX' as const, minor: tax }] : []),
];

/**
 * The saving against the prices alone. Only goods that have such a price count (`covered`), together with their
 * proportional part of freight and fee.
 */
function computeSaving(lines: readonly BilledLine[], articles: Articles, charges: number) {
  const priceAloneOf = ({ code }: BilledLine) => articles.get(code!)!.priceAlone;
  const compared = lines.filter(priceAloneOf);
  const covered = sumOfLines(compared);
  if (covered === 0) return { covered, alone: 0, saving: 0 };
  const alone = sumBy(compared, (line) => minorAt(priceAloneOf(line)!, line.quantity!));
  const theirCharges = new Decimal(charges).times(covered).div(sumOfLines(lines)).round().toNumber();
  return { covered, alone, saving: alone - covered - theirCharges };
}
