// Turns the price of using shared equipment into the hirer's bill, and into lines of an invoice. A price of 100 at a
// rate of 20 % is billed as 120. If a member owns the equipment, the association supplies only its fee, so only that
// bears the tax: with a fee of 10 %, the owner earns 90, and the bill is 102.
import { Decimal, ifSet, money, type Money } from '@jointly/kernel';
import { computeTaxes, type BilledLine, type BilledTax } from '../invoices/content';
import { correctingTaxes, reverseBilledLine, sumLines } from './correction';
import { addTax } from './member-bill';

export interface HireTerms {
  readonly taxRate?: string | undefined;
  /** The share of the price that the association keeps. Absent unless a member owns the equipment. */
  readonly fee?: string | undefined;
}

/** A bill without tax has neither `tax` nor `taxRate`. */
export interface HireBill {
  /** What the hirer owes, with tax. */
  readonly amount: Money;
  /** What the member earns that owns the equipment. Zero for the association's own. */
  readonly ownersAmount: Money;
  readonly tax?: Money;
  readonly taxRate?: string;
}

/** The price without tax, in minor units. */
export const calculateNetHire = ({ amount, tax }: Pick<HireBill, 'amount' | 'tax'>): number =>
  amount.minor - (tax?.minor ?? 0);

/**
 * Returns the price less the association's fee, which is rounded down. A corrected bill keeps the share of the
 * `earlier` one. If 100 gave the owner 90, 110 gives it 99, even if the fee has changed since.
 */
function calculateOwnersPart(price: number, fee: string, earlier: HireBill | undefined): number {
  const calculateFee = (minor: number) => Decimal.mul(minor, fee).trunc();
  const earlierPrice = earlier ? calculateNetHire(earlier) : 0;
  const earlierFee = earlierPrice - (earlier?.ownersAmount.minor ?? 0);
  const hasRateChanged = !calculateFee(earlierPrice).eq(earlierFee);
  const kept = hasRateChanged ? Decimal.mul(price, earlierFee).divToInt(earlierPrice) : calculateFee(price);
  return price - kept.toNumber();
}

/** Only what the association supplies has a rate of tax. A bill without tax is one line, whoever earns it. */
function listLines(price: number, ownersPart: number, taxRate: string | undefined): BilledLine[] {
  if (ownersPart === 0 || !taxRate) return [{ kind: 'OTHER', minor: price, ...ifSet({ taxRate }) }];
  return [
    { kind: 'OTHER', minor: ownersPart },
    { kind: 'FEE', minor: price - ownersPart, taxRate },
  ];
}

export function calculateHireBill(
  { minor, currency }: Money,
  { fee, taxRate }: HireTerms,
  earlier?: HireBill,
): HireBill {
  const ownersPart = fee === undefined ? 0 : calculateOwnersPart(minor, fee, earlier);
  const { tax, total } = addTax(listLines(minor, ownersPart, taxRate), { salesTax: taxRate });
  const amounts = { amount: money(total, currency), ownersAmount: money(ownersPart, currency) };
  return taxRate && tax > 0 ? { ...amounts, tax: money(tax, currency), taxRate } : amounts;
}

const listLinesOf = (bill: HireBill | undefined): BilledLine[] =>
  bill ? listLines(calculateNetHire(bill), bill.ownersAmount.minor, bill.taxRate) : [];

/** What an invoice states about a bill. For a corrected bill, that is the difference to the earlier one. */
export function describeHire(
  bill: HireBill,
  earlier: HireBill | undefined,
): { lines: BilledLine[]; taxes: BilledTax[] } {
  const lines = listLinesOf(bill);
  if (!earlier) return { lines, taxes: computeTaxes(lines) };
  const earlierLines = listLinesOf(earlier);
  const differences = sumLines([...earlierLines.map(reverseBilledLine), ...lines]);
  return {
    lines: differences.map((line) => ({ ...line, isCorrection: true })),
    taxes: correctingTaxes(earlierLines, lines),
  };
}
