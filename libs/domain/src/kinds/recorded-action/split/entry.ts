// What a member types to split an expense, and the record that follows from it. A member types amounts with tax.
// A record states them without.
//
// Example: A paid 120, including 20 of tax. Its own row says 60, and B and C share the rest. The record has rows of 50,
// 25 and 25, with taxes of 10, 5 and 5.
import { pick } from 'es-toolkit';
import {
  allocate,
  Decimal,
  described,
  ifSet,
  money,
  named,
  optional,
  partId,
  quantityValueSchema,
  type EnterpriseId,
  type JsonObject,
} from '@jointly/kernel';
import {
  amountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  integerBetween,
  memberIdSchema,
  nameSchema,
  nonEmptyListSchema,
  objectSchema,
  optionalFlag,
  personalText,
  textSchema,
  type FieldValues,
} from '../../../framework/schemas';
import { evidenceSchema, type Evidence } from '../../../parts/evidence';
import { prorate } from '../../../parts/tax';
import { shareAmounts } from '../sharing';
import type { RecordRow, RecordStatement } from '../statement';
import { sumOwnAmounts } from '../totals';

const maxSplitRows = 30;

/** Stands for the member's own title wherever a text can't be erased, as in the signed statement. */
export const splitTitle = 'Shared expense';

const rowSchema = named(
  'SplitRow',
  'A member that shares an expense.',
  objectSchema({
    enterpriseId: memberIdSchema,
    quantity: optional(quantityValueSchema, 'How many shares or pieces it took. Absent for 1.'),
    amount: optional(amountSchema, 'Its own part, with tax. Rows without one share the rest by quantity.'),
  }),
);

export const splitFields = {
  enterpriseId: described(enterpriseIdSchema, 'The member that paid. The sender needs its mandate to commit.'),
  title: described(personalText(nameSchema), 'What was bought.'),
  paid: described(amountSchema, 'What the member paid, with tax. The rule `costLimit` is the maximum.'),
  rows: described(
    nonEmptyListSchema(rowSchema, maxSplitRows),
    `Who shares it, ${maxSplitRows} members at most. The payer has a row if it bears a share too.`,
  ),
  partyName: optional(personalText(nameSchema), 'The shop.'),
  happenedAt: described(instantSchema, 'The day of the purchase.'),
  evidence: optional(evidenceSchema, 'The receipt. The other members can’t open it.'),
  payTo: optional(personalText(textSchema(200)), 'Where the others repay the payer, such as an account number.'),
  tax: optional(amountSchema, 'The tax that is included in `paid`.'),
  shopPrice: optional(
    amountSchema,
    'What all of it would have cost if each had bought alone, with tax. It gives an estimated saving, and takes two officers.',
  ),
  corrects: optional(idSchema, 'The member’s own split that this one replaces wholly.'),
  clusterId: idSchema,
  /** See `findFreeSplitNumber`. A correction has none. */
  splitNumber: optional(integerBetween(0, 1_000_000)),
  isRepeat: optionalFlag(),
};
export type SplitInput = FieldValues<typeof splitFields>;

export const deriveSplitId = (author: EnterpriseId, splitNumber = 0): string =>
  partId('recorded_purchase', author, String(splitNumber));

/** Divides an amount among the rows, in minor units. */
function divide({ rows, paid, enterpriseId }: SplitInput, minor: number, weights: readonly (string | number)[]) {
  if (minor === 0) return rows.map(() => 0);
  const shares = rows.map((row, index) => ({ id: row.enterpriseId, weight: new Decimal(weights[index] ?? 0) }));
  const parts = allocate(money(minor, paid.currency), shares, { action: enterpriseId, line: 'split' });
  return rows.map((row) => parts.get(row.enterpriseId)?.minor ?? 0);
}

/** A typed share includes tax. That tax is stated for each row, so that the share stays exact to the cent. */
function toRows(split: SplitInput): Pick<RecordStatement, 'rows' | 'rowTaxes'> {
  const { paid, tax } = split;
  const quantities = split.rows.map(({ amount, quantity = '1' }) => (amount ? 0 : quantity));
  const rests = divide(split, paid.minor - sumOwnAmounts(split.rows), quantities);
  const shares = split.rows.map(({ amount }, index) => amount?.minor ?? rests[index] ?? 0);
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
export function toSplitStatement(split: SplitInput): ProposedStatement {
  const { enterpriseId, paid, tax, evidence } = split;
  const statement: ProposedStatement = {
    ...pick(split, ['clusterId', 'happenedAt']),
    title: splitTitle,
    kind: 'PURCHASE',
    settlement: 'OUTSIDE',
    amount: money(paid.minor - (tax?.minor ?? 0), paid.currency),
    ...ifSet({ tax, evidence }),
    ...toRows(split),
    paidBy: [{ enterpriseId, amount: paid }],
    splitBy: enterpriseId,
  };
  return { ...statement, rows: addAmountsAlone(split, statement) };
}

/** Reads the input of a command that proposes a version of a record, be it an officer's or a member's. */
export const readProposedStatement = (input: JsonObject): ProposedStatement =>
  'paid' in input ? toSplitStatement(input as SplitInput) : (input as RecordStatement);
