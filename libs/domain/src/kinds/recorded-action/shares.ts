// Calculates each member's cost or proceeds in a record, and its saving. Forms, approvals and results all use this.
import { groupBy, sum } from 'es-toolkit';
import {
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
} from '@jointly/kernel';
import { calculateBill, type BillingTerms } from '../../billing/member-bill';
import { priceTimes } from '../../framework/price';
import { memberIdSchema, type FieldValues } from '../../framework/schemas';
import { shareAmounts, type Member, type SharedAmounts } from './sharing';
import type { RecordRow, RecordStatement } from './statement';
import { sumRowQuantities } from './totals';

export const recordShareFields = {
  enterpriseId: memberIdSchema,
  quantity: optional(quantityValueSchema, 'The quantity of all its rows.'),
  amount: described(moneySchema, 'What it cost the member without tax or, in a sale, what it earned after costs.'),
  fee: optional(moneySchema, 'The association’s fee in `amount`, or the commission that was taken off. Null for none.'),
  tax: described(moneySchema, 'What it pays on top: its part of the supplier’s tax, and any tax on the fee.'),
  subsidy: described(moneySchema, 'Its part of the grant.'),
  alone: optional(moneySchema, 'What it would have paid or earned alone. Null without a comparison.'),
  saved: optional(moneySchema, 'What it saved or gained, without the grant. Null without a comparison.'),
};
export type RecordShare = FieldValues<typeof recordShareFields>;

/** A record that was settled outside bears no fee, and the association has no part in its tax. */
export function getBillingTerms({ settlement, purchaseFee, salesTax }: RecordStatement): BillingTerms {
  if (settlement !== 'BILLED') return {};
  const ifAboveZero = (rate?: string) => (Number(rate) > 0 ? rate : undefined);
  return { fee: ifAboveZero(purchaseFee), salesTax: ifAboveZero(salesTax) };
}

/** Returns one share for each member, in the order of the rows. The statement must have passed `recordFiguresRefusal`. */
export function calculateRecordShares(statement: RecordStatement, currency: Currency): RecordShare[] {
  const rowsByMember = groupBy(statement.rows, ({ enterpriseId }) => enterpriseId);
  const members = Object.entries(rowsByMember).map(([id, rows]): Member => ({ id: id as EnterpriseId, rows }));
  const shared = shareAmounts(statement, members, currency);
  const toMoney = (minor: number) => money(minor, currency);
  return members.map((member) => {
    const { net: amount, tax, fee } = settleMember(statement, shared, member);
    const subsidy = shared.subsidyOf(member);
    const alone = calculateAlone(statement, member.rows);
    const comparison = alone !== undefined && {
      alone: toMoney(alone),
      saved: toMoney(statement.kind === 'SALE' ? amount - alone : alone - amount - subsidy),
    };
    const quantity = member.rows[0]?.quantity && sumRowQuantities(member.rows).toFixed();
    const amounts = { amount: toMoney(amount), tax: toMoney(tax), subsidy: toMoney(subsidy) };
    const feeField = fee > 0 && { fee: toMoney(fee) };
    return { enterpriseId: member.id, ...ifSet({ quantity }), ...amounts, ...feeField, ...comparison };
  });
}

/** Calculates a member's bill or, in a sale, its proceeds. */
function settleMember(statement: RecordStatement, shared: SharedAmounts, member: Member) {
  const { goodsOf, costsOf, taxOf, commissionOf } = shared;
  if (statement.kind === 'SALE')
    return { net: goodsOf(member) - costsOf(member) - commissionOf(member), tax: 0, fee: commissionOf(member) };
  const cost = { kind: 'GOODS', minor: goodsOf(member) + costsOf(member), tax: taxOf(member) } as const;
  return calculateBill([cost], getBillingTerms(statement));
}

/**
 * What the rows of one member come to alone, in minor units. It is undefined if a row has no comparison. A row with the
 * quantity 0, such as that of a member without a stand at a fair, counts as 0 if other rows have an amount `alone`.
 */
function calculateAlone(statement: RecordStatement, rows: readonly RecordRow[]): number | undefined {
  const { priceAlone } = statement;
  const amounts = rows.map(({ alone, quantity }) => {
    if (alone || quantity === undefined) return alone?.minor;
    if (priceAlone) return roundMoney(priceTimes(priceAlone, new Decimal(quantity)), priceAlone.currency).minor;
    return quantity === '0' && statement.rows.some((row) => row.alone) ? 0 : undefined;
  });
  return amounts.every((minor) => minor !== undefined) ? sum(amounts) : undefined;
}
