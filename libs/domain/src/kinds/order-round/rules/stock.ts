// Calculates what a billed round leaves on the association's shelf, and what it takes in for goods whose saving nobody
// has proved. Results set the two against each other across rounds. Amounts are in minor units, and include tax unless
// the association is registered for it.
//
// A "hard baseline" is a proven price for buying alone. Of a bill's `goods`, `covered` is the value of those that have
// a price alone. `extras` are articles beside the price list, such as goods from the shelf. "Free lines" are the lines
// of a supplier's invoice that are no articles. `borne` is the round's cost that members don't pay.
import { clamp, sumBy, union } from 'es-toolkit';
import { Decimal, getOrAdd, sumMinor } from '@jointly/kernel';
import { sumDecimalTexts } from '../../../framework/decimal-texts';
import { sumWithTax, type BilledLine } from '../../../invoices/content';
import { baselineClass } from '../../../joint-action/baseline';
import { prorate } from '../../../parts/tax';
import type { FreeLine, Sums } from '../events/billing';
import { sharesCharges } from '../extras/articles';
import { minorAt } from '../price-list/article';
import type { MemberBill, Round } from '../state';
import { combineRecordedInvoices, linesByArticle } from './invoice';
import { getReceivedQuantity } from './quantities';
import { isCharge } from './refunds';
import { countReturned, listReturns } from './returns';

export type Bills = readonly Pick<MemberBill, 'lines'>[];

/** Keeps an amount between zero and the whole, which may be negative. */
export const limitToPartOf = (whole: number, minor: number): number =>
  clamp(minor, Math.min(0, whole), Math.max(0, whole));

/** Adds up amounts with their tax, unless the association is registered for tax and so gets it back. */
export const sumInBooks = ({ salesTax }: Round, amounts: readonly { minor: number; taxRate: string }[]): number =>
  salesTax === undefined ? sumWithTax(amounts) : sumMinor(amounts);

/** Adds up a bill's lines of these kinds for goods that did not come with this round's delivery. */
export function sumFromShelf(round: Round, { lines }: Bills[number], ...kinds: BilledLine['kind'][]): number {
  if (!round.extras) return 0;
  const amounts = lines.flatMap(({ kind, code = '', minor }) => {
    const extra = round.extras?.get(code);
    if (!extra || sharesCharges(round, code) || !kinds.includes(kind)) return [];
    const { taxRate, depositTaxRate = '0' } = extra;
    return { minor, taxRate: kind === 'GOODS' ? taxRate : depositTaxRate };
  });
  return sumInBooks(round, amounts);
}

/** The part of an amount that falls on goods without a hard baseline, by their value. */
function calculateUncomparedPart(
  { basis }: Round,
  { goods, covered }: Pick<Sums, 'goods' | 'covered'>,
  minor: number,
): number {
  if (baselineClass[basis] !== 'HARD' || covered === 0) return minor;
  return minor - prorate(minor, covered, goods);
}

/** What the association keeps of a bill: goods from its shelf, and its fee on goods without a hard baseline. */
const calculateMargin = (round: Round, bill: MemberBill): number =>
  sumFromShelf(round, bill, 'GOODS') + calculateUncomparedPart(round, bill.sums, bill.sums.fee);

/**
 * Returns the part of these deposits that was booked as a gain or a cost. Only releases up to 0.6 did that. Their
 * billings have no `deposits`, and a later billing of the same round keeps their amount in `former`.
 */
const limitToGained = ({ billing }: Round, deposits: number): number =>
  billing?.deposits ? limitToPartOf(0 - (billing.deposits.former?.paid ?? 0), deposits) : deposits;

/** Says what a bill asks for things without a hard baseline, and how much of that the association keeps or holds. */
export function describeUncompared(round: Round, bill: MemberBill, compared: number) {
  const charges = bill.lines.filter(isCharge);
  const net = sumMinor(charges) - (baselineClass[round.basis] === 'HARD' ? compared : 0);
  return { net, kept: calculateMargin(round, bill) + limitToGained(round, sumFromShelf(round, bill, 'DEPOSIT')) };
}

/** The cost of the goods that arrived, and that no member took at the round's own prices. */
export function calculateLeftovers(round: Round, bills: Bills): number {
  const invoiced = linesByArticle(combineRecordedInvoices(round));
  const takenByCode = new Map<string, string[]>();
  for (const { lines } of bills)
    for (const { kind, code = '', quantity = '0' } of lines)
      if (kind === 'GOODS') getOrAdd(takenByCode, code, () => []).push(quantity);
  const codes = union([...invoiced.keys()], [...(round.order?.lines.keys() ?? [])]);
  const amounts = codes.flatMap((code) => {
    const taken = sumDecimalTexts(takenByCode.get(code) ?? []);
    const rest = new Decimal(getReceivedQuantity(round, code))
      .minus(taken)
      .minus(countReturned(listReturns(round), code));
    const line = invoiced.get(code) ?? round.order?.lines.get(code);
    if (!line || rest.lte(0)) return [];
    return { minor: minorAt(line.unitPrice, rest.toFixed()), taxRate: invoiced.get(code)?.taxRate ?? '0' };
  });
  return sumInBooks(round, amounts);
}

export const isForEmpties = ({ amount, isRebate }: FreeLine): boolean => amount.minor < 0 && isRebate === false;

/** Suppliers' charges and credits that members don't share, apart from those that are marked as for empties. */
function sumOwnFreeLines(round: Round): number {
  const ownLines = combineRecordedInvoices(round).freeLines.filter(
    (line) => line.borneBy === 'ASSOCIATION' && !isForEmpties(line),
  );
  return sumInBooks(
    round,
    ownLines.map(({ amount: { minor }, taxRate }) => ({ minor, taxRate })),
  );
}

/**
 * Calculates the round's figures for the results:
 * - `leftovers`: the cost of the goods that nobody took, as far as members' bills don't cover it.
 * - `margin`: what the association keeps for goods without a hard baseline.
 * - `deposits`: the deposits on goods from the shelf, less their refunds.
 * - `refunds`: what members got back for the supplier's crates.
 * - `credits`: the share of suppliers' credits to the association that falls on goods without a hard baseline.
 */
export function calculateStock(round: Round) {
  const bills = [...round.bills.values()];
  const fromShelf = (...kinds: BilledLine['kind'][]) => sumBy(bills, (bill) => sumFromShelf(round, bill, ...kinds));
  const deposits = limitToGained(round, fromShelf('DEPOSIT', 'EMPTIES'));
  const empties = sumMinor(bills.flatMap(({ lines }) => lines.filter(({ kind }) => kind === 'EMPTIES')));
  const ownCharges = sumOwnFreeLines(round) + (round.billing?.deposits?.settled ?? 0);
  // Members can pay more for the delivery than it cost, as when their scales show more than the supplier's.
  const deliveryCostNotBilled = (round.billing?.borne.minor ?? 0) + fromShelf('GOODS') + deposits - ownCharges;
  const values = { goods: sumBy(bills, ({ sums }) => sums.goods), covered: sumBy(bills, ({ sums }) => sums.covered) };
  const overpaid = calculateUncomparedPart(round, values, Math.max(0, -deliveryCostNotBilled));
  return {
    leftovers: Math.min(calculateLeftovers(round, bills), Math.max(0, deliveryCostNotBilled)),
    margin: sumBy(bills, (bill) => calculateMargin(round, bill)) + overpaid,
    deposits,
    refunds: 0 - limitToGained(round, empties - fromShelf('EMPTIES')),
    credits: calculateUncomparedPart(round, values, Math.max(0, -ownCharges)),
  };
}
