// What an officer states about a joint action that has happened. All amounts are without tax, except `tax` itself.
import { Type, type Static } from '@sinclair/typebox';
import {
  actionKindTable,
  described,
  enumSchema,
  named,
  optional,
  partId,
  quantityValueSchema,
  type Currency,
} from '@jointly/kernel';
import { unitPriceSchema } from '../../framework/price';
import {
  actionFields,
  amountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  listSchema,
  memberIdSchema,
  nameSchema,
  nonEmptyListSchema,
  objectSchema,
  optionalFlag,
  positiveIntegerSchema,
  shareSchema,
  textSchema,
  type FieldValues,
} from '../../framework/schemas';

export const maxRecordRows = 300;
export const maxPayers = 30;

const kindSchema = enumSchema('RecordedActionKind', 'What the members did together.', {
  PURCHASE: 'They bought goods. This is compared with the shop price.',
  SALE: 'They sold goods. This is compared with the traders’ price.',
  CAMPAIGN: 'They paid for a fair or another campaign. This is compared with a stand alone.',
  MACHINE: 'They used a machine. This is compared with the hire rate.',
});

const settlementSchema = enumSchema('RecordSettlement', 'What a record does to the books.', {
  OUTSIDE: 'Nothing is posted. The money was paid directly, or is in the books already.',
  BILLED: 'The invoice and the members’ bills or proceeds are posted. Payments are entered separately.',
});

const rowSchema = named(
  'RecordedRow',
  'A member’s part in a recorded action, as it was entered.',
  objectSchema({
    enterpriseId: memberIdSchema,
    quantity: optional(
      quantityValueSchema,
      'How much it bought or sold, its hours on the machine, or its number of stands. Absent in all rows for mixed goods.',
    ),
    amount: optional(
      amountSchema,
      'Its own part of the record’s `amount`, such as the value of its goods or its contribution. Rows without one share the rest by quantity.',
    ),
    alone: optional(amountSchema, 'What it would have paid or earned alone. Absent to use `priceAlone`.'),
    taxRate: optional(
      shareSchema,
      'For a purchase with several rates: the tax on these goods, such as "0.07". Costs and rows without one share the rest of `tax`.',
    ),
    usedAt: optional(instantSchema, 'For a machine: the day of this use, in the month of the record.'),
  }),
);
export type RecordRow = Static<typeof rowSchema>;

const outlaySchema = named(
  'RecordedOutlay',
  'What a member paid to the supplier for the others.',
  objectSchema({ enterpriseId: memberIdSchema, amount: described(amountSchema, 'What it paid, with tax.') }),
);

export const recordStatementFields = {
  ...actionFields,
  kind: kindSchema,
  happenedAt: described(instantSchema, 'The day on which it happened, within the last five years. Results use it.'),
  supplierId: optional(idSchema, 'The registered supplier or buyer. A billed record needs one, unless members paid.'),
  partyName: optional(nameSchema, 'The name of a supplier or buyer who is not registered. It can’t be erased later.'),
  partyMemberId: optional(enterpriseIdSchema, 'The member that was itself the supplier or the buyer.'),
  machineId: optional(idSchema, 'The machine, if it is registered here. Such a record can’t be billed.'),
  isOwnMachine: optionalFlag(
    'Set if the group earns the income of that machine, and the record names no supplier. Its `amount` is then the group’s gain, and lowers no saving.',
  ),
  reference: optional(nameSchema, 'The number of the invoice.'),
  unit: optional(textSchema(20), 'The unit of the quantities, such as kg or h.'),
  amount: optional(
    amountSchema,
    'What the goods, the campaign or the machine cost, or what the buyer paid. If every row has its own amount, it can be absent, or up to half below their sum. That discount is shared by value.',
  ),
  costs: optional(amountSchema, 'Freight and other costs beside `amount`. In a sale, they lower the proceeds.'),
  tax: optional(
    amountSchema,
    'The supplier’s tax, which members pay on top. In a sale, the buyer pays it, and the association must be registered for tax. Savings compare prices without it.',
  ),
  purchaseFee: optional(
    shareSchema,
    'For a purchase, if it is billed: the association’s fee on goods and costs, such as "0.05". The pages preset the rule of this name.',
  ),
  salesTax: optional(
    shareSchema,
    'For a purchase or a machine, if it is billed: the association’s own rate of tax. Above zero, it taxes the fee, gets `tax` back, and owes the tax in the members’ bills. The pages preset the rule of this name.',
  ),
  commission: optional(amountSchema, 'For a billed sale: what the association keeps of the proceeds, for its reserve.'),
  isTurnover: optional(
    Type.Boolean(),
    'For a campaign or a machine, if it is billed: whether the annual statement shows its total as both income and cost, as it does for one that is not recorded afterwards. The pages set it.',
  ),
  grant: optional(amountSchema, 'For a campaign: the part of `amount` that a grant paid. It is no saving.'),
  priceAlone: optional(unitPriceSchema, 'What a member would have paid or earned alone for one unit, without tax.'),
  comparedAt: optional(instantSchema, 'The date of the paper with the price alone.'),
  hasAgentHelped: optional(Type.Boolean(), 'Whether a development agent helped. If not, it counts as run without one.'),
  tieBreakAt: optional(
    instantSchema,
    'The day that decides who gets an odd cent, if it is not `happenedAt`. A correction always keeps that of the version that counts.',
  ),
  settlement: settlementSchema,
  paidBy: optional(
    listSchema(outlaySchema, maxPayers),
    'The members that paid the supplier, except in a sale. Their amounts add up to the total with costs and tax. A billed record credits them instead of the supplier. An empty list removes the payers of a corrected record.',
  ),
  isRepaid: optional(
    Type.Boolean(),
    'Whether the payers had their money back before the record was entered. No debts between members arise then. An import sets it. It is refused without payers, with bills, and for a record that has debts or repayments.',
  ),
  isDebtOnly: optional(
    Type.Boolean(),
    'Marks a record that only carries over what members still owe its one payer, as after a move. It counts in no result.',
  ),
  isEstimate: optional(
    Type.Boolean(),
    'Marks a record without bills and papers. Two officers are then enough, whatever stake their firms have, unless it replaces a version with bills or papers. A correction has to say it again.',
  ),
  rows: described(
    nonEmptyListSchema(rowSchema, maxRecordRows),
    'One row for each member that took part. A member can have one for each rate of tax or, for a machine, for each day.',
  ),
};

/** What only a member's split states. */
export const splitStatementFields = {
  splitBy: optional(
    enterpriseIdSchema,
    'The member that entered it as a split. Null for the officers’ records, and once it is billed.',
  ),
  rowTaxes: optional(listSchema(amountSchema, maxRecordRows), 'The tax in each row’s share, in the order of the rows.'),
  isRefunded: optionalFlag('Set if the shop has paid everything back.'),
  keepsTextsOf: optional(positiveIntegerSchema, 'The version whose title, shop, account and receipt this one keeps.'),
};
export type RecordStatement = FieldValues<typeof recordStatementFields & typeof splitStatementFields>;

/** A new record has no `before`, and a withdrawal has no `after`. */
export interface RecordChange {
  readonly before: RecordStatement | undefined;
  readonly after: RecordStatement | undefined;
  readonly currency: Currency;
}

type Identity = Pick<RecordStatement, 'kind' | 'happenedAt' | 'title' | 'supplierId' | 'partyName' | 'reference'>;

/** Makes texts equal that differ only in capitals and spaces, such as "Olive oil" and "OLIVEOIL". */
export const withoutSpelling = (text = ''): string => text.normalize('NFKC').toLowerCase().replaceAll(/\s+/g, '');

/** What the ids of records of this kind start with, such as "recorded_sale". */
export const recordPrefixOf = (kind: Identity['kind']): string =>
  `${actionKindTable.recordedAction.prefix}_${kind.toLowerCase()}`;

/**
 * Derives the id of a new record, such as "recorded_sale_4f2a". So an action that is entered twice, by form or from a
 * list, meets its first entry. `happenedAt` must be the start of its local day.
 */
export function deriveRecordId({ kind, happenedAt, title, supplierId, partyName, reference }: Identity): string {
  const texts = [title, supplierId ?? partyName, reference].map((text) => withoutSpelling(text));
  return partId(recordPrefixOf(kind), happenedAt, JSON.stringify(texts));
}
