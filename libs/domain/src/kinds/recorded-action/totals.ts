// The sums of a recorded joint action. Its `amount` is the price of all goods, and a member's row may state its own
// part of that. With an amount of 100 and one row that states 40, the other rows share 60.
import { sumBy } from 'es-toolkit';
import { Decimal, money, sumDecimalsBy, type Currency, type Money } from '@jointly/kernel';
import type { RecordRow, RecordStatement } from './statement';

export const sumOwnAmounts = (rows: readonly RecordRow[]): number => sumBy(rows, ({ amount }) => amount?.minor ?? 0);

export const sumRowQuantities = (rows: readonly RecordRow[]): Decimal =>
  sumDecimalsBy(rows, ({ quantity }) => quantity ?? 0);

/** The part of the amount that neither a grant nor a row's own amount covers, in minor units. A discount is negative. */
export const amountToShare = ({ amount, grant, rows }: RecordStatement): number =>
  amount ? amount.minor - (grant?.minor ?? 0) - sumOwnAmounts(rows) : 0;

/** Rows share a discount by their value. Any other rest goes to the rows without an amount, by quantity. */
export const weighForRest = (rest: number, rows: readonly RecordRow[]): Decimal =>
  rest < 0 ? new Decimal(sumOwnAmounts(rows)) : sumRowQuantities(rows.filter(({ amount }) => !amount));

/** The total of the supplier's invoice, or of the invoice to the buyer. */
export function calculateRecordTotal(statement: RecordStatement, currency: Currency): Money {
  const { kind, amount, costs, tax, grant, rows } = statement;
  const goods = amount?.minor ?? sumOwnAmounts(rows) + (grant?.minor ?? 0);
  const invoicedCosts = kind === 'SALE' ? 0 : (costs?.minor ?? 0);
  return money(goods + invoicedCosts + (tax?.minor ?? 0), currency);
}
