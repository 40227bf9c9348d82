// What a member types to split an expense. `statement.ts` makes a record of it.
import { Type } from '@sinclair/typebox';
import { described, named, optional, partId, quantityValueSchema, type EnterpriseId } from '@jointly/kernel';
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
import { evidenceSchema } from '../../../parts/evidence';
import { recordPrefixOf, splitStatementFields } from '../statement';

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
    extra: optional(amountSchema, 'What it pays alone on top of its share of the rest, with tax. Not with `amount`.'),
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
  evidence: optional(evidenceSchema, 'The receipt. The other members can open it only with `showsReceipt`.'),
  showsReceipt: optional(Type.Boolean(), 'Whether those who share it can open the receipt.'),
  payTo: optional(
    personalText(textSchema(200)),
    'Where the others repay the payer. With anything but an IBAN, or the digits of an account or a phone, the split waits for an officer.',
  ),
  refund: optional(amountSchema, 'What the shop paid back, up to `paid`. It lowers all shares in proportion.'),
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
  keepsTextsOf: splitStatementFields.keepsTextsOf,
  /** How many splits and corrections the member has sent without an approval in the last 24 hours. */
  sentToday: optional(integerBetween(0, 1_000)),
};
export type SplitInput = FieldValues<typeof splitFields>;

export const deriveSplitId = (author: EnterpriseId, splitNumber = 0): string =>
  partId(recordPrefixOf('PURCHASE'), author, String(splitNumber));
