// What the read model of joint sales stores and the API shows. `memberTotal` and `perEnterprise` limit who may see a
// field.
import { Type } from '@sinclair/typebox';
import {
  dateStandings,
  enterpriseIdSchema,
  gainProofSchema,
  gatePriceFields,
  instantSchema,
  sheetFields,
  idSchema,
  lotResultFields,
  memberIdSchema,
  nameSchema,
  newSaleOfferFields,
  personIdSchema,
  proceedsFields,
  progressSchema,
  promiseFields,
  saleCostFields,
  saleDeliveryFields,
  saleFields,
  saleOfferFields,
  salePhases,
} from '@jointly/domain';
import {
  moneySchema,
  memberTotal,
  perEnterprise,
  optional,
  nullable,
  quantitySchema,
  described,
  type Instant,
} from '@jointly/kernel';
import {
  bookId,
  evidence,
  id,
  defineDocument,
  currency,
  openedAt,
  sealedText,
  type DocumentOf,
  type ListedDocumentOf,
} from '../document';
import { proposalStatusSchema } from '../proposals/documents';

const { grade, plots } = saleDeliveryFields;

export const jointSaleShape = defineDocument('JointSale', 'A joint sale: members sell one item together.', {
  id,
  bookId,
  ...saleFields,
  phase: described(salePhases, 'The step that it has reached, in the words of its own kind.'),
  currency,
  openedAt,
  progress: progressSchema,
  promisesDueAt: nullable(instantSchema, 'The deadline for promises. Null unless it was opened with a known buyer.'),
  hasSeveralLots: described(Type.Boolean(), 'Whether it was opened for several shipments to a known buyer.'),
  gainProof: described(gainProofSchema, 'Whether its gain is hard, or why it is soft.'),
  promised: memberTotal(quantitySchema, 'What members have promised.'),
  handedOver: memberTotal(quantitySchema, 'What members have handed over.'),
  contract: nullable(
    defineDocument('SaleContract', 'A contract with a buyer.', saleOfferFields),
    'Null until it is approved.',
  ),
});
export interface JointSaleDocument extends ListedDocumentOf<typeof jointSaleShape> {
  /** When its phase began. */
  readonly phaseSince: Instant;
  /** When the deadline for handing over was last moved. */
  readonly movedAt?: Instant;
  /** When the required quality was last edited, after members had promised goods. */
  readonly qualityEditedAt?: Instant;
  /** When terms that members rely on were last corrected, after members had promised goods. */
  readonly termsCorrectedAt?: Instant;
  /** When a delivery was last corrected or removed. */
  readonly deliveryCorrectedAt?: Instant;
  /** When the last weighing sheet was confirmed. */
  readonly weighingClosedAt?: Instant;
  /** When the traders' prices were last rejected. */
  readonly pricesRejectedAt?: Instant;
}

const offer = defineDocument('SaleOffer', 'A buyer’s price list.', {
  ...newSaleOfferFields,
  value: memberTotal(moneySchema, 'The total value for what members have promised at these prices.'),
  evidence: described(evidence, 'The offer as it was received.'),
});

const lot = defineDocument('SaleLot', 'A lot: deliveries of one grade that were sent to the buyer together.', {
  id,
  reference: described(nameSchema, 'The number of its waybill.'),
  grade,
  sentById: described(personIdSchema, 'The person who sent it. Another one records the buyer’s result.'),
  awaitsNewBill: described(
    Type.Boolean(),
    'Whether its result has to be recorded again, so that the buyer is charged by a corrected contract.',
  ),
  deliveries: perEnterprise(
    Type.Array(
      defineDocument('SaleLotDelivery', 'A delivery in a lot.', {
        id,
        enterpriseId: described(enterpriseIdSchema, 'The member that delivered it.'),
        quantity: described(quantitySchema, 'The latest weight.'),
        plots,
      }),
    ),
    'Where it came from.',
  ),
  quantity: memberTotal(quantitySchema, 'What was sent, by the latest weights of its deliveries.'),
  result: memberTotal(
    nullable(
      defineDocument('SaleLotResult', 'The buyer’s result for a lot.', {
        ...lotResultFields,
        amount: described(moneySchema, 'What the buyer owes for the lot, without tax.'),
        tax: optional(moneySchema, 'The tax that the buyer owes on top. Null if the lot has no invoice.'),
        evidence: optional(evidence, 'The buyer’s document.'),
      }),
    ),
    'The buyer’s result. Null until it is recorded.',
  ),
});

/** The details of a sale that lists do not show. */
export const saleDetailsShape = defineDocument('JointSale', 'A joint sale: members sell one item together.', {
  gatePrices: described(
    Type.Array(
      defineDocument('GatePrices', 'What traders pay at the gate.', {
        ...gatePriceFields,
        isCorrectedAfterOffer: described(
          Type.Boolean(),
          'Whether they replaced other prices after a buyer had made an offer.',
        ),
        evidence: optional(evidence, 'The traders whose prices they are.'),
      }),
    ),
    'The gate prices, the latest last.',
  ),
  offers: described(Type.Array(offer), 'Buyers’ offers, one for each.'),
  rejectionReason: memberTotal(
    nullable(sealedText),
    'Why the latest contract or check of prices was rejected. Null once another one is proposed.',
  ),
  lots: described(Type.Array(lot), 'What went to the buyer.'),
  costs: memberTotal(
    Type.Array(
      defineDocument('SaleCost', 'What selling cost.', {
        id,
        supplierId: optional(idSchema, 'Who is owed it. Null for the association itself.'),
        ...saleCostFields,
      }),
    ),
    'What selling cost.',
  ),
});
export type SaleDetails = DocumentOf<typeof saleDetailsShape>;

export const salePartShape = defineDocument('SalePart', 'One member’s part in a sale.', {
  enterpriseId: memberIdSchema,
  ...promiseFields,
  isExcused: described(Type.Boolean(), 'Whether the missing quantity is excused, because its harvest was lost.'),
  isUnweighed: described(
    Type.Boolean(),
    'Whether missing goods don’t count against it, because no weighing sheet has its final weight.',
  ),
  dateStanding: nullable(dateStandings, 'How a moved deadline affects it. Null if it has agreed, or was not asked.'),
  deliveries: described(
    Type.Array(
      defineDocument('SaleDelivery', 'What a member handed over.', {
        id,
        ...saleDeliveryFields,
        advance: described(moneySchema, 'What was credited for it at once.'),
      }),
    ),
    'What it handed over, delivery by delivery.',
  ),
  credited: described(moneySchema, 'What it was credited so far, advances included.'),
  share: nullable(
    defineDocument('ProceedsShare', 'How a member’s part of the proceeds was calculated.', proceedsFields),
    'The latest distribution. Null before the first.',
  ),
});

/** One member's part in a sale. Other members don't see it. */
export interface SalePartDocument extends ListedDocumentOf<typeof salePartShape> {
  readonly saleId: string;
  /** The latest correction of one of the member's deliveries. A delivery moved to another member counts as removed. */
  readonly correctedDelivery?: { readonly at: Instant; readonly weighedAt: Instant; readonly isRemoved: boolean };
}

export const saleSheetShape = defineDocument('SaleSheet', 'A weighing sheet, as `recordSaleDeliveries` entered it.', {
  ...sheetFields,
  evidence: described(evidence, 'The paper with the weights.'),
  status: described(proposalStatusSchema, 'Whether it waits, or was rejected or withdrawn.'),
  reason: optional(sealedText, 'Why it was rejected.'),
});
export type SaleSheet = DocumentOf<typeof saleSheetShape> & { readonly changeId: string };
