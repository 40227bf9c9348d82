// The correction of a mistyped "price alone": what a member would pay for an article without the association.
// Two people decide on it in the supply agreement. The system then carries it to the price lists and the rounds.
import { Decimal, defineEvent, described } from '@jointly/kernel';
import { unitPriceSchema, type UnitPrice } from '../../../framework/price';
import { idSchema, positiveIntegerSchema, type FieldValues } from '../../../framework/schemas';
import { articleCodeSchema, type Article } from './article';

export const priceCorrectionFields = {
  article: described(articleCodeSchema, 'The code of the article.'),
  wrongPrice: described(unitPriceSchema, 'The price alone that is replaced.'),
  priceAlone: described(unitPriceSchema, 'The right price alone of one unit, without tax.'),
  correction: described(positiveIntegerSchema, 'Its number among the corrections of the agreement.'),
};
export type PriceCorrection = FieldValues<typeof priceCorrectionFields>;

export const ListedPriceAloneCorrected = defineEvent(
  'ListedPriceAloneCorrected',
  'An approved correction replaced the price alone of an article in a price list.',
  { priceListId: idSchema, ...priceCorrectionFields },
);

export const hasPriceAlone = (article: Article | undefined, { amount }: UnitPrice): boolean =>
  article?.priceAlone !== undefined && new Decimal(article.priceAlone.amount).eq(amount);
