// Calculates each member's cost or proceeds in a record, and its saving. Forms, approvals and results all use this.
import { groupBy, sum, sumBy } from 'es-toolkit';
import {
  allocate,
  Decimal,
  described,
  ifSet,
  money,
  moneySchema,
  optional,
  quantityValueSchema,
  roundMoney,
  type Currency,
  type EnterpriseId,
  type Money,
} from '@jointly/kernel';
import { priceTimes } from '../../framework/price';
import { memberIdSchema, type FieldValues } from '../../framework/schemas';
import type { RecordRow, RecordStatement } from './statement';

export const recordShareFields = {
  enterpriseId: memberIdSchema,
  quantity: optional(quantityValueSchema, 'The quantity of all its rows.'),
  amount: described(moneySchema, 'What it cost the member without tax or, in a sale, what it earned after costs.'),
  tax: described(moneySchema, 'Its part of the supplier’s tax, which it pays on top.'),
  subsidy: described(moneySchema, 'Its part of the grant.'),
  alone: optional(moneySchema, 'What it would have paid or earned alone. Null without a comparison.'),
  saved: optional(moneySchema, 'What it saved or gained, without the grant. Null without a comparison.'),
};
export type RecordShare = FieldValues<typeof recordShareFields>;

export const sumOwnAmounts = (rows: readonly RecordRow[]): number => sumBy(rows, ({ amount }) => amount?.minor ?? 0);

export const sumRowQuantities = (rows: readonly RecordRow[]): Decimal =>
  Decimal.sum(0, ...rows.map(({ quantity }) => quantity ?? 0));

/** The part of the record's amount that neither a grant nor a row's own amount covers, in minor units. */
export const amountToShare = ({ amount, grant, rows }: RecordStatement): number =>
  amount ? amount.minor - (grant?.minor ?? 0) - sumOwnAmounts(rows) : 0;

/** The total of the supplier's invoice, or of the invoice to the buyer. */
export function calculateRecordTotal(statement: RecordStatement, currency: Currency): Money {
  const { kind, amount, costs, tax, grant, rows } = statement;
  const goods = amount?.minor ?? sumOwnAmounts(rows) + (grant?.minor ?? 0);
  return money(kind === 'SALE' ? goods : goods + (costs?.minor ?? 0) + (tax?.minor ?? 0), currency);
}

type Member = { readonly id: EnterpriseId; readonly rows: readonly RecordRow[] };

/** Returns one share for each member, in the order of the rows. The statement must have passed `recordFiguresRefusal`. */
export function calculateRecordShares(statement: RecordStatement, currency: Currency): RecordShare[] {
  const rowsByMember = groupBy(statement.rows, ({ enterpriseId }) => enterpriseId);
  const members = Object.entries(rowsByMember).map(([id, rows]): Member => ({ id: id as EnterpriseId, rows }));
  const { amountOf, taxOf, subsidyOf } = shareAmounts(statement, members, currency);
  const toMoney = (minor: number) => money(minor, currency);
  return members.map((member) => {
    const amount = amountOf(member);
    const subsidy = subsidyOf(member);
    const alone = calculateAlone(statement, member.rows);
    const comparison = alone !== undefined && {
      alone: toMoney(alone),
      saved: toMoney(statement.kind === 'SALE' ? amount - alone : alone - amount - subsidy),
    };
    const quantity = member.rows[0]?.quantity && sumRowQuantities(member.rows).toFixed();
    const amounts = { amount: toMoney(amount), tax: toMoney(taxOf(member)), subsidy: toMoney(subsidy) };
    return { enterpriseId: member.id, ...ifSet({ quantity }), ...amounts, ...comparison };
  });
}

/** Costs and grants are shared by quantity or, without quantities, by value. Tax follows what it is charged on. */
function shareAmounts(statement: RecordStatement, members: readonly Member[], currency: Currency) {
  const { kind, happenedAt, costs, tax, grant, rows } = statement;
  function share(line: string, minor: number | undefined, weigh: (member: Member) => Decimal | number) {
    if (!minor) return () => 0;
    const isUnweighted = members.every((member) => new Decimal(weigh(member)).isZero());
    const weights = members.map((member) => ({ id: member.id, weight: new Decimal(isUnweighted ? 1 : weigh(member)) }));
    // The day breaks ties, and not the id. So a corrected record has the same cents as one that was right at once.
    const parts = allocate(money(minor, currency), weights, { action: happenedAt, line });
    return ({ id }: Member) => parts.get(id)?.minor ?? 0;
  }
  const unpricedQuantityOf = (member: Member) => sumRowQuantities(member.rows.filter(({ amount }) => !amount));
  const restOf = share('goods', amountToShare(statement), unpricedQuantityOf);
  const goodsOf = (member: Member) => sumOwnAmounts(member.rows) + restOf(member);
  const sizeOf = sumRowQuantities(rows).isZero() ? goodsOf : (member: Member) => sumRowQuantities(member.rows);
  const costsOf = share('costs', costs?.minor, sizeOf);
  const amountOf = (member: Member) => goodsOf(member) + (kind === 'SALE' ? -1 : 1) * costsOf(member);
  return { amountOf, taxOf: share('tax', tax?.minor, amountOf), subsidyOf: share('grant', grant?.minor, sizeOf) };
}

/** What the rows of one member come to alone, in minor units. A member without a stand got nothing to compare. */
function calculateAlone(statement: RecordStatement, rows: readonly RecordRow[]): number | undefined {
  const { priceAlone } = statement;
  const amounts = rows.map(({ alone, quantity }) => {
    if (alone || quantity === undefined) return alone?.minor;
    if (priceAlone) return roundMoney(priceTimes(priceAlone, new Decimal(quantity)), priceAlone.currency).minor;
    return quantity === '0' && statement.rows.some((row) => row.alone) ? 0 : undefined;
  });
  return amounts.every((minor) => minor !== undefined) ? sum(amounts) : undefined;
}
