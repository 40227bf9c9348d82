// Events about the costs and the proceeds of a sale.
import { Type, type Static } from '@sinclair/typebox';
import {
  defineEvent,
  moneySchema,
  named,
  optional,
  personal,
  quantitySchema,
  described,
  enumSchema,
} from '@jointly/kernel';
import { tradeDayField } from '../../../accounts/settlement/trade-day';
import { evidenceAbout } from '../../../parts/evidence';
import {
  amountSchema,
  idSchema,
  instantSchema,
  nameSchema,
  nonEmptyListSchema,
  objectSchema,
  optionalFlag,
  reasonSchema,
} from '../../../framework/schemas';
import { interestedIds, saleMemberFields, saleIdField } from './terms';

export const saleCostFields = {
  what: described(nameSchema, 'The purpose, such as transport, sacks, interest or a fee.'),
  amount: described(amountSchema, 'The total amount. Zero removes an earlier cost.'),
  borneBy: {
    ...enumSchema('SaleCostBearer', 'Which members bear a cost.', {
      ALL: 'All members, in proportion to what each handed over.',
      SHORT:
        'Members that handed over less than they promised, in proportion to what is missing. For deductions for short delivery.',
    }),
    default: 'ALL',
  },
};

export const SaleCostRecorded = defineEvent('SaleCostRecorded', 'A cost of selling was recorded or corrected.', {
  ...saleIdField,
  costId: idSchema,
  /** Absent for a cost of the association itself, which goes to its reserve. */
  supplierId: optional(idSchema),
  ...saleCostFields,
  /** The amount, less what was recorded for this cost before. */
  difference: moneySchema,
  itemId: idSchema,
  dueAt: optional(instantSchema),
  ...tradeDayField,
  hasOwnDay: optionalFlag('Its day was stated, and does not follow a corrected weighing.'),
  evidence: optional(evidenceAbout('saleId')),
  isApproved: optionalFlag('Set if a second person approved it with a weighing sheet.'),
});

const partPaymentSchema = named(
  'LotPartPayment',
  'What is shared of a lot whose bill is not settled.',
  objectSchema({
    lotId: described(idSchema, 'The lot, as `unsettledLots` lists it.'),
    amount: described(
      amountSchema,
      'The total to share, at most what the buyer has paid for the lot. It replaces an earlier amount, and zero takes that back.',
    ),
  }),
);
export type PartPayment = Static<typeof partPaymentSchema>;

export const partPaymentsField = {
  partPayments: optional(
    nonEmptyListSchema(partPaymentSchema, 500),
    'What is shared of lots that the buyer has paid in part. The buyer still owes the rest.',
  ),
};

const isFinal = optionalFlag();

export const SaleProceedsShared = defineEvent(
  'SaleProceedsShared',
  'What the buyer had paid so far was shared, less costs. This is final once everything is judged and paid. A MemberProceedsShared follows for each member.',
  {
    ...saleIdField,
    shareId: idSchema,
    buyerId: idSchema,
    /**
     * Members may keep advances above what is due to them. These amounts say who bears the difference: the buyer, the
     * free reserve and, for what is left, the association as a loss.
     */
    fromBuyer: moneySchema,
    fromReserve: moneySchema,
    lost: moneySchema,
    dueAt: instantSchema,
    ...tradeDayField,
    isFinal,
    ...partPaymentsField,
    interestedIds,
    needsNoVerifier: optionalFlag('Set in a sale to a known buyer, whose prices are checked in place of its gain.'),
  },
);

/** How a member's part was calculated. */
export const proceedsFields = {
  quantity: described(quantitySchema, 'The quantity that it handed over.'),
  proceeds: described(moneySchema, 'Its part of what the buyer paid.'),
  costs: described(moneySchema, 'Its part of costs.'),
  due: described(moneySchema, 'Its total, advances included.'),
  alone: described(moneySchema, 'What traders would have paid it at the gate.'),
};

export const MemberProceedsShared = defineEvent(
  'MemberProceedsShared',
  'A member’s total in a sale, and the part of it that was credited now.',
  {
    ...saleMemberFields,
    shareId: idSchema,
    ...proceedsFields,
    /** Negative if the member owes it. */
    amount: moneySchema,
    creditId: idSchema,
    dueAt: instantSchema,
    ...tradeDayField,
    isFinal,
  },
);

export const SaleGainRejected = defineEvent(
  'SaleGainRejected',
  'The gain that waited for a verifier was rejected or withdrawn. What was shared stays, and sharing again asks anew.',
  { ...saleIdField, shareId: idSchema },
);

export const SaleGainVerified = defineEvent(
  'SaleGainVerified',
  'A verifier who sells nothing in this sale confirmed what members gained.',
  { ...saleIdField, shareId: idSchema },
);

export const SaleSettlementRecorded = defineEvent(
  'SaleSettlementRecorded',
  'A debt of the sale, in either direction, was paid, written off or taken back, or is open again.',
  {
    ...saleIdField,
    itemId: idSchema,
    settled: Type.Boolean(),
    closesSale: optionalFlag('Set if it was the last debt of a sale to a known buyer.'),
  },
);

export const JointSaleCancelled = defineEvent(
  'JointSaleCancelled',
  'The sale was cancelled before anything was handed over. Its costs are the association’s loss.',
  {
    ...saleIdField,
    reason: personal(reasonSchema, 'saleId'),
    lost: moneySchema,
  },
);
