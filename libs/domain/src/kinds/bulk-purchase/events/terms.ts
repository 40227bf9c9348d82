// The events that open a purchase and change its terms.
import { defineEvent, optional } from '@jointly/kernel';
import { frozenDisclosure, frozenFee } from '../../../party-states/association/rules';
import { currencySchema, idSchema, nameSchema, optionalFlag, instantSchema } from '../../../framework/schemas';
import { itemSchema } from '../../../parts/item';
import { termsSchema, termsVersionSchema } from './schemas';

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
    roundsAlike: optionalFlag('An invoice’s id has no effect on which member pays an odd cent.'),
    previousPurchaseId: optional(idSchema, 'The purchase that it repeats.'),
    previousSupplierId: optional(idSchema, 'The supplier that was awarded that purchase.'),
  },
);

export const TermsChanged = defineEvent(
  'TermsChanged',
  'A coordinator changed the terms. Demand is open again unless an offer is awarded. Members that stated a demand have to consent to the new version, unless their answers are kept.',
  {
    purchaseId: idSchema,
    terms: termsSchema,
    termsVersion: termsVersionSchema,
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
