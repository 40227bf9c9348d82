// The events that open a purchase and change its terms.
import { defineEvent, described, optional, quantitySchema } from '@jointly/kernel';
import { frozenDisclosure, frozenFee } from '../../../party-states/association/rules';
import {
  currencySchema,
  enterpriseIdSchema,
  idSchema,
  nameSchema,
  optionalFlag,
  instantSchema,
  shareSchema,
  suggestionField,
} from '../../../framework/schemas';
import { itemSchema } from '../../../parts/item';
import { termsSchema, termsVersionSchema } from './schemas';
import { unitPriceSchema } from '../../../framework/price';
import { evidenceSchema } from '../../../parts/evidence';

const salesTax = optional(shareSchema, 'With a `taxRate`: the rate of a registered association at this time.');

export const BulkPurchaseOpened = defineEvent(
  'BulkPurchaseOpened',
  'A coordinator opened a bulk purchase of one item in a cluster, under the first version of its terms.',
  {
    purchaseId: idSchema,
    clusterId: idSchema,
    title: nameSchema,
    item: itemSchema,
    currency: currencySchema,
    terms: termsSchema,
    termsVersion: termsVersionSchema,
    // Both are the association's rules at this time. Later changes of these rules don't affect the purchase.
    disclosure: frozenDisclosure,
    fee: frozenFee,
    salesTax,
    roundsAlike: optionalFlag('An invoice’s id has no effect on which member pays an odd cent.'),
    ...suggestionField,
    previousPurchaseId: optional(idSchema, 'The purchase that it repeats.'),
    previousSupplierId: optional(idSchema, 'The supplier that was awarded that purchase.'),
  },
);

/** The fields of a known price, in the command, the event and the purchase. */
export const knownPriceFields = {
  maximumQuantity: described(quantitySchema, 'The most that is ordered. The limits for awards apply to this quantity.'),
  maximumUnitPrice: optional(
    unitPriceSchema,
    'The maximum price with all costs that members are asked to agree to. Absent for the price of the smallest order.',
  ),
  supplierMemberId: optional(enterpriseIdSchema, 'The member that is itself the supplier. Its people can’t approve.'),
};

export const KnownPriceStated = defineEvent(
  'KnownPriceStated',
  'A coordinator stated or corrected a purchase at a known price. Members state no demand. The baseline, the offer and the proposed award follow, and are approved together.',
  {
    purchaseId: idSchema,
    item: itemSchema,
    ...knownPriceFields,
    comparedAt: optional(instantSchema, 'The date of the price alone.'),
    offerHash: described(evidenceSchema.properties.sha256, 'The offer’s paper, which can’t prove a price alone.'),
    timeZone: described(nameSchema, 'The time zone in which the age of a price alone is counted.'),
  },
);

export const TermsChanged = defineEvent(
  'TermsChanged',
  'A coordinator changed the terms. Demand is open again unless an offer is awarded. Members that stated a demand have to consent to the new version, unless their answers are kept.',
  {
    purchaseId: idSchema,
    terms: termsSchema,
    termsVersion: termsVersionSchema,
    salesTax,
    keepsAnswers: optionalFlag(
      'Nothing is to the members’ disadvantage. Demands and offers under the version before still count.',
    ),
  },
);

/** The dates that can move, in the command and the event. */
export const movedDates = {
  demandClosesAt: optional(instantSchema, 'The new deadline for members to say how much they want.'),
  commitmentsCloseAt: optional(instantSchema, 'The new deadline for members to commit or to withdraw a commitment.'),
  deliveryAt: optional(instantSchema, 'When the ordered goods are now expected.'),
};

export const PurchaseDatesMoved = defineEvent(
  'PurchaseDatesMoved',
  'A coordinator moved dates of the purchase. Demands, offers and commitments stay. What a moved deadline had closed is open again.',
  {
    purchaseId: idSchema,
    ...movedDates,
    prepaymentDueAt: optional(
      instantSchema,
      'The new last day to pay before the order. Issued bills keep their dates.',
    ),
  },
);
