// What the billing of an order round records about deposits on crates and bottles, and about leftover goods on the
// association's shelf. Amounts are the round's totals in minor units, and include tax unless the association is
// registered for it. `rules/deposit-claim.ts` and `rules/write-off.ts` calculate them, and have examples.
import { Type, type Static } from '@sinclair/typebox';
import { optional } from '@jointly/kernel';
import { instantSchema, objectSchema, oneOfSchema } from '../../../framework/schemas';

const depositFlows = {
  /** The deposits that the association paid or refunded, less those that members paid or suppliers credited. */
  paid: Type.Integer(),
  /** Suppliers' credits that don't say whether they are for empties. */
  credits: Type.Integer(),
};

export const billedDepositsSchema = objectSchema({
  ...depositFlows,
  /** The part of `credits` that settles deposits. The rest is a gain. */
  settled: Type.Integer(),
  /** The deposits that had been given up, and came back after all. */
  regained: Type.Integer(),
  /** What a release up to 0.6 billed as a cost or a gain. The other amounts leave it out. */
  former: optional(objectSchema(depositFlows)),
});
export type BilledDeposits = Static<typeof billedDepositsSchema>;

/** Amounts that count in the books on another day than the round, such as that of a supplier's credit note. */
export const datedPartsSchema = Type.Array(
  objectSchema({
    kind: oneOfSchema(['leftovers', 'deposits', 'regained']),
    datedAt: instantSchema,
    minor: Type.Integer(),
  }),
);

export const billedShelfSchema = objectSchema({
  /** What members paid for leftovers from the shelf. */
  sales: Type.Integer(),
  /** The part of `sales` that takes a write-off back. */
  recovered: Type.Integer(),
  /** The part of the round's own write-off that is for leftovers. */
  unsold: Type.Integer(),
});
