// Goods of a round that went back to the supplier. The supplier's credit note names them.
import type { Static } from '@sinclair/typebox';
import { described, moneySchema, named, optional, quantityValueSchema } from '@jointly/kernel';
import { enterpriseIdSchema, objectSchema, shareSchema } from '../../../framework/schemas';
import { articleCodeSchema } from '../price-list/article';

export const returnedArticleSchema = named(
  'ReturnedArticle',
  'Goods of a round that went back to the supplier.',
  objectSchema({
    enterpriseId: optional(enterpriseIdSchema, 'The member that gave them back. Absent for goods that nobody took.'),
    article: articleCodeSchema,
    quantity: described(quantityValueSchema, 'In the article’s unit.'),
  }),
);
export type ReturnedArticle = Static<typeof returnedArticleSchema>;

export const creditedReturnSchema = objectSchema({
  ...returnedArticleSchema.properties,
  /** The part of the quantity that came for free, and so is not on the invoice. */
  freeQuantity: optional(quantityValueSchema),
  /** By how much the credit is below the goods' invoiced value, without tax. Negative if it is above. */
  withheld: optional(moneySchema),
  taxRate: shareSchema,
});
export type CreditedReturn = Static<typeof creditedReturnSchema>;
