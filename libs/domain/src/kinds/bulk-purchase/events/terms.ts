// The events that open a purchase and change its terms.
import { defineEvent, optional } from '@jointly/kernel';
import { frozenDisclosure, frozenFee } from '../../../parties/association/rules';
import { currencySchema, idSchema, nameSchema } from '../../../framework/schemas';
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
    previousPurchaseId: optional(idSchema, 'The purchase that it repeats.'),
    previousSupplierId: optional(idSchema, 'The supplier that was awarded that purchase.'),
  },
);

export const TermsChanged = defineEvent(
  'TermsChanged',
  'A coordinator changed the terms. Demand is open again, and members that stated a demand have to consent to the new version.',
  { purchaseId: idSchema, terms: termsSchema, termsVersion: termsVersionSchema },
);
