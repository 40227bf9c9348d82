// The events of an order round that switches to a newer version of its supply agreement. Each basket that the newer
// prices change then gets an event of its own.
import { Type, type Static } from '@sinclair/typebox';
import { defineEvent, described, enumSchema, optional, quantityValueSchema } from '@jointly/kernel';
import { enterpriseIdSchema, idSchema, listSchema, objectSchema } from '../../../framework/schemas';
import { progressSchema } from '../../../parts/progress';
import { articleCodeSchema } from '../price-list/article';
import { basketFields, frozenFields, goesOn, ofRound } from './ordering';

const { version, priceListId, terms, basis, unprovenArticles } = frozenFields;

export const RoundPricesChanged = defineEvent(
  'RoundPricesChanged',
  'A round that was not ordered yet took a newer version of its agreement.',
  {
    ...ofRound,
    version,
    priceListId,
    terms: described(terms, 'The terms of the round from now on.'),
    basis,
    unprovenArticles,
    progress: optional(progressSchema, 'The published step, if the minimum order has changed.'),
    repriced: described(listSchema(enterpriseIdSchema, 2000), 'The members whose baskets change, each by an event.'),
  },
);

export const lineOutcomeSchema = enumSchema('BasketLineOutcome', 'What newer prices did to a line of a basket.', {
  CHEAPER: 'It counts at a lower price.',
  RESTORED: 'It counts again, since it costs no more than the member accepted.',
  DEARER: 'It counts only if the member accepts a higher price, tier, tax or deposit.',
  REPLACED: 'It counts only if the member accepts goods that have another name, or are weighed now.',
  RESIZED: 'It does not count, since its quantity does not fit the new unit or step.',
  WITHDRAWN: 'It does not count, since the article is no longer listed.',
});
export type LineOutcome = Static<typeof lineOutcomeSchema>;

const lineChangeSchema = objectSchema({
  article: articleCodeSchema,
  quantity: quantityValueSchema,
  most: optional(quantityValueSchema),
  outcome: lineOutcomeSchema,
  priceListId: described(idSchema, 'The list under which the line last counted as it was.'),
});
export type LineChange = Static<typeof lineChangeSchema>;

export const BasketRepriced = defineEvent(
  'BasketRepriced',
  'A basket followed the newer prices of its round. It has only the lines that cost no more than its member accepted.',
  { ...basketFields, changes: Type.Array(lineChangeSchema, { maxItems: 200 }), goesOn },
);
