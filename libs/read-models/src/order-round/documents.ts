// What the read model of order rounds stores and the API shows. Articles and baskets are read from their streams.
import { Type } from '@sinclair/typebox';
import {
  approvalGroundSchema,
  baselineBasisSchema,
  collectionPlaceSchema,
  dueAtSchema,
  freeLineSchema,
  frozenFields,
  idSchema,
  instantSchema,
  nameSchema,
  personIdSchema,
  progressSchema,
  roundFields,
  supplierIdSchema,
  supplyTermsSchema,
  titleSchema,
  versionNumberSchema,
  returnedArticleSchema,
} from '@jointly/domain';
import {
  described,
  enumSchema,
  memberTotal,
  moneySchema,
  nullable,
  optional,
  type EnterpriseId,
  type Instant,
  type SealedAt,
  managersOnly,
} from '@jointly/kernel';
import {
  bookId,
  defineDocument,
  evidence,
  id,
  sealedText,
  openedAt,
  type DocumentOf,
  type ListedDocumentOf,
} from '../document';
import type { Listed } from '../documents';
import { interestShape } from '../parties/interests';

export const priceListShape = defineDocument(
  'PriceList',
  'A supplier’s price list. It changes only by `correctPriceAlone`.',
  {
    id,
    bookId,
    supplierId: supplierIdSchema,
    articleCount: described(Type.Integer(), 'The number of its articles.'),
    hasPricesAlone: described(Type.Boolean(), 'Whether any of its articles has a price alone.'),
    isComplete: described(Type.Boolean(), 'Whether its import was finished. Only then can terms name it.'),
    importedAt: described(instantSchema, 'When its import began.'),
    file: optional(evidence, 'The unchanged file that it was imported from. Null if it was not imported from a file.'),
  },
);

const versionShape = defineDocument('SupplyVersion', 'A price list with terms, as one version of an agreement.', {
  version: described(versionNumberSchema, 'Its number, from 1.'),
  status: enumSchema('SupplyVersionStatus', 'Whether a version of a supply agreement is in force.', {
    PROPOSED: 'It waits for approval.',
    CURRENT: 'New rounds use it.',
    REPLACED: 'It was approved. A newer version has replaced it, or the agreement has ended.',
    REJECTED: 'It was rejected, or its proposer withdrew it. `isWithdrawn` says which.',
    LAPSED: 'It was replaced, or the agreement ended, before it was approved.',
  }),
  isWithdrawn: described(Type.Boolean(), 'Whether its proposer withdrew it while it waited.'),
  priceListId: described(idSchema, 'The supplier’s articles and prices that apply.'),
  terms: described(supplyTermsSchema, 'The conditions of ordering and paying under this version.'),
  replaces: nullable(versionNumberSchema, 'The last version that was approved before it. Null for none.'),
  basis: described(baselineBasisSchema, 'What savings against its prices alone count as.'),
  unprovenArticles: frozenFields.unprovenArticles,
  evidence: described(evidence, 'The supplier’s offer.'),
  pricesAloneAt: optional(instantSchema, 'When the prices alone were quoted.'),
  pricesAloneEvidence: optional(evidence, 'The paper that shows what members pay alone. Null if none was given.'),
  reason: optional(sealedText, 'Why this supplier was chosen.'),
  rejection: optional(sealedText, 'Why it was rejected.'),
  proposedById: described(personIdSchema, 'The officer who entered this version.'),
  proposedAt: described(instantSchema, 'Since when it has waited, or did wait, for a second person.'),
  approvedByIds: described(Type.Array(personIdSchema), 'The officers who have agreed to this version so far.'),
  approvalsNeeded: described(Type.Integer(), 'How many people have to approve it.'),
});
export type SupplyVersionDocument = DocumentOf<typeof versionShape>;

export const supplyAgreementShape = defineDocument(
  'SupplyAgreement',
  'What is agreed with one supplier for order rounds.',
  {
    id,
    bookId,
    supplierId: supplierIdSchema,
    code: described(nameSchema, 'Its code, such as MILL.'),
    hasEnded: described(Type.Boolean(), 'Whether it was ended, and no new terms were approved since.'),
    endReason: nullable(sealedText, 'The reason that the officer gave. Null unless it was ended early.'),
    versions: described(Type.Array(versionShape), 'Its versions, the newest first.'),
    nextRoundNumber: described(Type.Integer(), 'The number that `openOrderRound` expects next.'),
    interests: described(Type.Array(interestShape), 'The officers who take no part in agreeing its terms.'),
  },
);

export const roundPhaseSchema = enumSchema('OrderRoundPhase', 'The phase of an order round.', {
  OPEN: 'Members fill their baskets.',
  CLOSED: 'The baskets are binding, and the order has to be placed.',
  ORDERED: 'The order is placed, and the goods are awaited.',
  RECEIVED: 'The goods have arrived. They are handed out and billed.',
  BILLED: 'Members have their invoices.',
  CANCELLED: 'It was cancelled.',
  FAILED: 'It was not ordered in time.',
});

const invoiceShape = defineDocument('RoundInvoice', 'The supplier’s invoice for a round, or a credit note.', {
  id,
  number: described(nameSchema, 'The number that the supplier printed on it.'),
  supplierId: described(idSchema, 'Who has sent it.'),
  creditsId: nullable(idSchema, 'The invoice that it reduces. Null for an invoice.'),
  returned: managersOnly(
    optional(Type.Array(returnedArticleSchema)),
    'The goods that went back with this credit note, if any.',
  ),
  isCreditNote: described(Type.Boolean(), 'True if the supplier takes back a part of an earlier invoice with it.'),
  status: enumSchema('RoundInvoiceStatus', 'Whether a supplier’s invoice for a round is owed.', {
    WAITING: 'It waits for another person’s approval.',
    OWED: 'It is on the supplier’s account.',
    VOIDED: 'It was voided.',
  }),
  grounds: described(Type.Array(approvalGroundSchema), 'Why it needs or needed approval. Empty if it does not.'),
  total: described(moneySchema, 'Its total with tax. Negative for a credit note.'),
  freight: described(moneySchema, 'The whole freight without tax, as it stands after it.'),
  freeLines: described(Type.Array(freeLineSchema), 'The free lines of its invoice, as they stand after it.'),
  invoicedAt: described(instantSchema, 'Its date.'),
  dueAt: dueAtSchema,
  recordedById: described(personIdSchema, 'The officer who entered it.'),
  evidence: described(evidence, 'The document.'),
});

export const orderRoundShape = defineDocument('OrderRound', 'One order of many articles from one supplier.', {
  id,
  bookId,
  title: titleSchema,
  ...roundFields,
  ...frozenFields,
  agreementId: described(idSchema, 'The supply agreement. Null for members.'),
  priceListId: described(idSchema, 'The price list. Null for members, who read `articles`.'),
  places: described(
    Type.Array(collectionPlaceSchema),
    'The places to collect, if it has several. Empty if all members collect as `pickUp` says.',
  ),
  phase: described(roundPhaseSchema, 'The step that it has reached, in the words of its own kind.'),
  progress: nullable(
    progressSchema,
    'How near the baskets are to the minimum order, in percent: 0, 25, 50, 75, 100, 200, 400 or 800. It is updated a day after at least three members changed their baskets. Null without a minimum order.',
  ),
  openedAt,
  deadlineMovedAt: optional(instantSchema, 'When `closesAt` was last changed.'),
  collectionChangedAt: optional(instantSchema, 'When `deliveryAt` or `pickUp` was last changed.'),
  orderedAt: nullable(instantSchema, 'When the order was placed.'),
  orderSkippedAt: optional(instantSchema, 'When it went on without an order. It counts as ordered and received then.'),
  receivedAt: nullable(instantSchema, 'When the goods arrived.'),
  billedAt: nullable(instantSchema, 'When members were first billed.'),
  calledOffAt: nullable(instantSchema, 'When it was cancelled or failed.'),
  cancelReason: nullable(sealedText, 'Why the round did not take place. Null unless it was cancelled.'),
  orderTotal: memberTotal(nullable(moneySchema), 'The order with freight and tax, once it is placed.'),
  deliveryNote: memberTotal(nullable(evidence), 'The delivery note, if one was attached.'),
  invoices: memberTotal(Type.Array(invoiceShape), 'The invoices and credit notes, in the order of recording.'),
});

export type PriceListDocument = ListedDocumentOf<typeof priceListShape>;

export interface SupplyAgreementDocument extends ListedDocumentOf<typeof supplyAgreementShape> {
  /** Whether its rounds open by themselves. The rhythm is read from its stream. */
  readonly repeats?: boolean;
}

export interface OrderRoundDocument extends ListedDocumentOf<typeof orderRoundShape> {
  /** Whether an officer has a step to take, now or when the goods arrive. */
  readonly work: 'WAITS' | 'NONE';
  /** The dates with which it was opened. They stay when its deadline or its delivery is moved. */
  readonly firstClosesAt: Instant;
  readonly firstDeliveryAt: Instant | null;
}

/** A member's answer in a round: the status of its basket. `since` is copied from the round, to sort by rounds. */
export interface AnswerDocument extends Listed {
  readonly roundId: string;
  readonly agreementId: string;
  readonly enterpriseId: EnterpriseId;
  readonly status: 'FILLED' | 'EMPTY' | 'LEFT_OUT';
  readonly leftOutReason?: SealedAt;
  /** Set if the basket last changed because the round took the prices of this version of the agreement. */
  readonly repriced?: { readonly version: number; readonly at: Instant };
  /** Set if the basket was corrected, taken out after the order, or moved to the member or away from it. */
  readonly mended?: { readonly how: 'ADDED' | 'REMOVED' | 'CORRECTED'; readonly at: Instant };
}

export interface PlaceChoice {
  readonly placeId: string;
  /** The last name of the place, which the round may no longer have. */
  readonly name: string;
  /** Set if it was chosen in an earlier round. */
  readonly isCarried?: true;
  /** Set if somebody else chose, changed or removed the place. The member is told of that. */
  readonly changed?: { readonly at: Instant; readonly sequence: number };
}

/** The places that members have chosen, for the round with this id. */
export interface PlaceChoicesDocument extends Listed {
  readonly id: string;
  readonly members: Readonly<Record<string, PlaceChoice>>;
}

/** The last hand-out to a member in a round. `since` is the number of its event. */
export interface HandOutDocument extends Listed {
  readonly roundId: string;
  readonly enterpriseId: EnterpriseId;
  readonly at: Instant;
}

/** The deposits of a member in one round, in minor units and without tax. */
export interface DepositsDocument extends Listed {
  readonly roundId: string;
  readonly enterpriseId: EnterpriseId;
  /** The billed deposits, less the billed empties. */
  readonly billed: number;
  /** The part of the empties that a second person approved beyond the paid deposits. */
  readonly beyond: number;
  /** The different deposits on one unit that were billed, such as "0.15". */
  readonly unitDeposits: readonly string[];
  readonly hasUnbilledEmpties: boolean;
  readonly hasReturnsByDeposit: boolean;
}
