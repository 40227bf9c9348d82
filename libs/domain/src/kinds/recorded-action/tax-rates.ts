// Shares and checks the tax of a recorded purchase whose rows have different rates. The record states the invoice's
// whole tax. Rows with a rate bear their own part of it. Freight and the rows without a rate share the rest.
//
// Example: rows of 100 at 7 % and 100 at 19 % account for 26.00. Of a tax of 27.90, that leaves 1.90 for the freight.
import { Decimal, money, sumDecimalsBy, type Currency, type Refusal } from '@jointly/kernel';
import { refusal } from './refusals';
import type { RecordRow, RecordStatement } from './statement';
import { amountToShare, sumOwnAmounts, weighForRest } from './totals';

export const hasTaxRates = ({ rows }: RecordStatement): boolean => rows.some(({ taxRate }) => taxRate !== undefined);

/** Returns a function that gives the unrounded tax on those rows that have a rate, and the value of the others. */
export function createTaxWeigher(statement: RecordStatement) {
  const rest = amountToShare(statement);
  const restPerWeight = rest === 0 ? 0 : Decimal.div(rest, weighForRest(rest, statement.rows));
  const valueOf = (rows: readonly RecordRow[]) =>
    weighForRest(rest, rows).times(restPerWeight).plus(sumOwnAmounts(rows));
  return (rows: readonly RecordRow[]) => ({
    taxByRates: sumDecimalsBy(rows, (row) => valueOf([row]).times(row.taxRate ?? 0)),
    valueWithoutRate: valueOf(rows.filter(({ taxRate }) => taxRate === undefined)),
  });
}

/** The tax that the rates account for, and the goods and costs that bear the rest, in minor units. */
export function sumByRates(statement: RecordStatement) {
  const { taxByRates, valueWithoutRate } = createTaxWeigher(statement)(statement.rows);
  return {
    taxByRates: taxByRates.round().toNumber(),
    valueWithoutRate: valueWithoutRate.toNumber() + (statement.costs?.minor ?? 0),
  };
}

/** A supplier may round the tax of each article, and a row may stand for many. This is in minor units. */
const roundingPerRow = 5;

/** Apart from rounding, the rest of the tax must lie between zero and the value that bears it. */
export function taxRatesRefusal(statement: RecordStatement, currency: Currency): Refusal | undefined {
  if (!hasTaxRates(statement)) return undefined;
  const { taxByRates, valueWithoutRate } = sumByRates(statement);
  const rest = (statement.tax?.minor ?? 0) - taxByRates;
  const rounding = roundingPerRow * statement.rows.length;
  const fits = rest >= -rounding && rest <= valueWithoutRate + rounding;
  return fits ? undefined : refusal('TAX_DOES_NOT_FIT', { sum: money(taxByRates, currency) });
}
