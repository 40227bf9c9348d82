// Turns a split, which is an expense that a member paid and shares with others, into the statement of a recorded action.
// A member types amounts with tax. The record states them without.
//
// Example: A paid 120, including 20 of tax. Its own row says 60, and B and C share the rest. The record has rows of 50,
// 25 and 25, with taxes of 10, 5 and 5.
import { omit, pick, sumBy } from 'es-toolkit';
import { allocate, Decimal, ifSet, money, type JsonObject } from '@jointly/kernel';
import type { Evidence } from '../../../parts/evidence';
import { prorate } from '../../../parts/tax';
import { shareAmounts } from '../sharing';
import type { RecordRow, RecordStatement } from '../statement';
import { sumOwnAmounts } from '../totals';
import { splitTitle, type SplitInput } from './entry';

/** Divides an amount among the rows, in minor units. */
function divide({ rows, paid, enterpriseId }: SplitInput, minor: number, weights: readonly (string | number)[]) {
  if (minor === 0) return rows.map(() => 0);
  const shares = rows.map((row, index) => ({ id: row.enterpriseId, weight: new Decimal(weights[index] ?? 0) }));
  const parts = allocate(money(minor, paid.currency), shares, { action: enterpriseId, line: 'split' });
  return rows.map((row) => parts.get(row.enterpriseId)?.minor ?? 0);
}

export const sumExtras = ({ rows }: SplitInput): number => sumBy(rows, ({ extra }) => extra?.minor ?? 0);

/** What each row pays, with tax. Of 100 among three, with an extra of 10 for the second, that is 30, 40 and 30. */
function listShares(split: SplitInput): number[] {
  const quantities = split.rows.map(({ amount, quantity = '1' }) => (amount ? 0 : quantity));
  const rests = divide(split, split.paid.minor - sumOwnAmounts(split.rows) - sumExtras(split), quantities);
  return split.rows.map(({ amount, extra }, index) => amount?.minor ?? (rests[index] ?? 0) + (extra?.minor ?? 0));
}

/** States the same split without extras and a refund. A refund of a quarter takes a quarter off every figure. */
function simplify(split: SplitInput): SplitInput {
  const { paid, tax, shopPrice, refund } = split;
  if (!refund && sumExtras(split) === 0) return split;
  const kept = paid.minor - (refund?.minor ?? 0);
  const toMoney = (minor = 0) => money(minor, paid.currency);
  const lower = (whole: typeof tax) =>
    whole && kept > 0 ? toMoney(prorate(whole.minor, kept, paid.minor)) : undefined;
  const statesAmounts = kept > 0 && split.rows.some(({ amount, extra }) => amount ?? extra);
  const shares = divide(split, kept, listShares(split));
  const rows = split.rows.map((row, index) => ({
    ...pick(row, ['enterpriseId', 'quantity']),
    ...(statesAmounts && { amount: toMoney(shares[index]) }),
  }));
  const lowered = ifSet({ tax: lower(tax), shopPrice: lower(shopPrice) });
  return { ...omit(split, ['tax', 'shopPrice', 'refund']), paid: toMoney(kept), rows, ...lowered };
}

/** Lists the rows that have an extra, or whose share a refund lowers. The rows' refunds add up to the whole refund. */
export function listShareAdjustments(split: SplitInput) {
  const before = listShares(split);
  const after = listShares(simplify(split));
  return split.rows.flatMap(({ enterpriseId, extra }, index) => {
    const refunded = (before[index] ?? 0) - (after[index] ?? 0);
    const refund = refunded === 0 ? undefined : money(refunded, split.paid.currency);
    return (extra ?? refund) ? { enterpriseId, ...ifSet({ extra, refund }) } : [];
  });
}

/** A typed share includes tax. That tax is stated for each row, so that the share stays exact to the cent. */
function toRows(split: SplitInput): Pick<RecordStatement, 'rows' | 'rowTaxes'> {
  const { paid, tax } = split;
  const shares = listShares(split);
  const taxes = divide(split, tax?.minor ?? 0, shares);
  // If there is tax and any amount was typed, all rows state their amounts. Otherwise only typed ones do.
  const statesTaxes = tax !== undefined && split.rows.some(({ amount }) => amount);
  const toMoney = (minor = 0) => money(minor, paid.currency);
  const rows = split.rows.map(({ enterpriseId, quantity = '1', amount }, index): RecordRow => ({
    enterpriseId,
    quantity,
    ...((statesTaxes || amount !== undefined) && { amount: toMoney((shares[index] ?? 0) - (taxes[index] ?? 0)) }),
  }));
  return { rows, ...(statesTaxes && { rowTaxes: taxes.map((minor) => toMoney(minor)) }) };
}

/**
 * Adds to each row what its member would have paid alone. A shop price of 150 in the example above is 125 without tax,
 * so 25 are saved. The saving is divided rather than the shop price, so that an odd cent of the cost does not change
 * it.
 */
function addAmountsAlone(split: SplitInput, statement: RecordStatement): RecordStatement['rows'] {
  const { paid, tax, shopPrice } = split;
  const { rows } = statement;
  if (!shopPrice) return rows;
  const members = rows.map((row) => ({ id: row.enterpriseId, rows: [row] }));
  const costs = members.map(shareAmounts(statement, members, paid.currency).goodsOf);
  const net = paid.minor - (tax?.minor ?? 0);
  const saving = prorate(shopPrice.minor, net, paid.minor) - net;
  const isByQuantity = saving > 0 && rows.every(({ amount }) => !amount);
  const savings = divide(split, saving, isByQuantity ? rows.map(({ quantity = '1' }) => quantity) : costs);
  return rows.map((row, index) => ({
    ...row,
    alone: money((costs[index] ?? 0) + (savings[index] ?? 0), paid.currency),
  }));
}

type ProposedStatement = RecordStatement & { readonly evidence?: Evidence };

/** The statement has none of the member's texts. They stay sealed in the proposal. */
export function toSplitStatement(typed: SplitInput): ProposedStatement {
  const split = simplify(typed);
  const { enterpriseId, paid, tax, evidence } = split;
  const statement: ProposedStatement = {
    ...pick(split, ['clusterId', 'happenedAt', 'keepsTextsOf']),
    title: splitTitle,
    kind: 'PURCHASE',
    settlement: 'OUTSIDE',
    amount: money(paid.minor - (tax?.minor ?? 0), paid.currency),
    ...ifSet({ tax, evidence }),
    ...toRows(split),
    paidBy: [{ enterpriseId, amount: paid }],
    splitBy: enterpriseId,
    ...(paid.minor === 0 && { isRefunded: true }),
  };
  return { ...statement, rows: addAmountsAlone(split, statement) };
}

/** Reads the input of a command that proposes a version of a record, be it an officer's or a member's. */
export const readProposedStatement = (input: JsonObject): ProposedStatement =>
  'paid' in input ? toSplitStatement(input as SplitInput) : (input as RecordStatement);
