// Divides the goods, costs, tax, commission and grant of a recorded joint action among its members, exact to the minor
// unit. `shareAmounts` at the end is the way in. The `statement` is what was entered: the totals, and rows for the
// members.
//
// Example: two members took 30 and 70 kg. Goods of 200, freight of 10 and tax of 21 cost the first 60, 3 and 6.30.
import { isEqual, sortBy } from 'es-toolkit';
import { allocate, Decimal, money, type Currency, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { RecordRow, RecordStatement } from './statement';
import { createTaxWeigher, hasTaxRates, sumByRates } from './tax-rates';
import { amountToShare, sumOwnAmounts, sumRowQuantities, weighForRest } from './totals';

export type Member = { readonly id: EnterpriseId; readonly rows: readonly RecordRow[] };
/** Gives a member's part of one amount, in minor units. */
type PartOf = (member: Member) => number;
/** Divides an amount by weights. Its name (`line`) and the record's day decide who gets an odd cent. */
type Share = (line: string, minor: number | undefined, weigh: (member: Member) => Decimal | number) => PartOf;

type Dated = Pick<RecordStatement, 'happenedAt' | 'tieBreakAt'>;

const getTieBreakDay = ({ tieBreakAt, happenedAt }: Dated): Instant => tieBreakAt ?? happenedAt;

/** Gives a correction the odd cents of the version that it replaces. */
export function keepOddCents<Statement extends RecordStatement>(after: Statement, before?: Dated): Statement {
  if (!before || getTieBreakDay(before) === getTieBreakDay(after)) return after;
  return { ...after, tieBreakAt: getTieBreakDay(before) };
}

const findRowTax = ({ rows, rowTaxes }: RecordStatement, member: EnterpriseId) =>
  rowTaxes?.[rows.findIndex(({ enterpriseId }) => enterpriseId === member)];

/** The figures on which the members' tax depends, for comparing two versions. */
const describeTaxBasis = (statement: RecordStatement) => [
  [amountToShare(statement), statement.costs?.minor ?? 0, statement.tax?.minor],
  sortBy(statement.rows, ['enterpriseId']).map(({ enterpriseId, amount, taxRate }) => [
    enterpriseId,
    amount?.minor,
    taxRate,
  ]),
];

/**
 * An expense that a member entered can state the tax of each row (`rowTaxes`). If officers correct or bill it and leave
 * its amounts alone, these stay. So each member keeps the share that it confirmed.
 */
export function keepRowTaxes<Statement extends RecordStatement>(after: Statement, before?: RecordStatement): Statement {
  if (!before?.rowTaxes || !isEqual(describeTaxBasis(before), describeTaxBasis(after))) return after;
  return { ...after, rowTaxes: after.rows.map(({ enterpriseId }) => findRowTax(before, enterpriseId)) };
}

function createSharer(statement: RecordStatement, members: readonly Member[], currency: Currency): Share {
  return (line, minor, weigh) => {
    if (!minor) return () => 0;
    const isUnweighted = members.every((member) => new Decimal(weigh(member)).isZero());
    const weights = members.map((member) => ({ id: member.id, weight: new Decimal(isUnweighted ? 1 : weigh(member)) }));
    const parts = allocate(money(minor, currency), weights, { action: getTieBreakDay(statement), line });
    return ({ id }) => parts.get(id)?.minor ?? 0;
  };
}

/**
 * Weighs the tax so that it evens out the odd cents of goods and costs. A member's weight is its exact share with tax,
 * less its rounded share without. Goods of 33.34, 33.33 and 33.33 bear 6.66, 6.67 and 6.67 of a tax of 20.00, so each
 * repays 40.00. Records without payers to repay don't use this, and keep the cents of earlier releases.
 */
function createEvenWeigher(statement: RecordStatement, netOf: PartOf) {
  const { rows, costs, tax } = statement;
  const weigh = createTaxWeigher(statement);
  // No row has a rate here, so this is the unrounded value of all their goods.
  const valueOf = (someRows: readonly RecordRow[]) => weigh(someRows).valueWithoutRate;
  const sizeOf = sumRowQuantities(rows).isZero() ? valueOf : sumRowQuantities;
  const costPerSize = Decimal.div(costs?.minor ?? 0, sizeOf(rows));
  const exactNetOf = (someRows: readonly RecordRow[]) => sizeOf(someRows).times(costPerSize).plus(valueOf(someRows));
  if (!exactNetOf(rows).gt(0)) return netOf;
  const grossPerNet = Decimal.div(tax?.minor ?? 0, exactNetOf(rows)).plus(1);
  return (member: Member) =>
    Decimal.max(0, exactNetOf(member.rows).times(grossPerNet).minus(netOf(member))).toDecimalPlaces(6);
}

/** Tax follows what it is charged on. Members pay none in a sale. */
function shareTax(statement: RecordStatement, share: Share, goodsOf: PartOf, costsOf: PartOf): PartOf {
  if (statement.rowTaxes) return ({ id }) => findRowTax(statement, id)?.minor ?? 0;
  const tax = statement.kind === 'SALE' ? 0 : (statement.tax?.minor ?? 0);
  const netOf: PartOf = (member) => goodsOf(member) + costsOf(member);
  const isOwedToPayers = statement.paidBy?.length && !statement.isRepaid;
  if (!hasTaxRates(statement)) return share('tax', tax, isOwedToPayers ? createEvenWeigher(statement, netOf) : netOf);
  const weigh = createTaxWeigher(statement);
  const { taxByRates, valueWithoutRate } = sumByRates(statement);
  // Rows with a rate bear the tax that their rates give. The rest falls on the other rows and the costs. If all rows
  // have a rate, they share the whole tax.
  const ratedTax = valueWithoutRate > 0 ? Math.min(tax, taxByRates) : tax;
  const ratedTaxOf = share('rated tax', ratedTax, ({ rows }) => weigh(rows).taxByRates);
  const restOf = share('tax', tax - ratedTax, (member) => weigh(member.rows).valueWithoutRate.plus(costsOf(member)));
  return (member) => ratedTaxOf(member) + restOf(member);
}

/** Costs, a commission and a grant are shared by quantity or, without quantities, by value. */
export function shareAmounts(statement: RecordStatement, members: readonly Member[], currency: Currency) {
  const { costs, commission, grant, rows } = statement;
  const share = createSharer(statement, members, currency);
  // The rest is what neither the grant nor the rows' own amounts cover. Rows without an amount share it by quantity. A
  // negative rest is a discount, which the rows share by their amounts.
  const rest = amountToShare(statement);
  const restOf = share('goods', rest, (member) => weighForRest(rest, member.rows));
  const goodsOf = (member: Member) => sumOwnAmounts(member.rows) + restOf(member);
  const sizeOf = sumRowQuantities(rows).isZero() ? goodsOf : (member: Member) => sumRowQuantities(member.rows);
  const costsOf = share('costs', costs?.minor, sizeOf);
  return {
    goodsOf,
    costsOf,
    taxOf: shareTax(statement, share, goodsOf, costsOf),
    commissionOf: share('commission', commission?.minor, sizeOf),
    subsidyOf: share('grant', grant?.minor, sizeOf),
  };
}
export type SharedAmounts = ReturnType<typeof shareAmounts>;
