// An article of a price list, and which articles are valid.
import type { Static } from '@sinclair/typebox';
import { compact } from 'es-toolkit';
import {
  currencyDigits,
  Decimal,
  described,
  named,
  optional,
  orThrow,
  quantityValueSchema,
  type Currency,
  type Refusal,
} from '@jointly/kernel';
import { roundedProduct } from '../../../framework/decimal-texts';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { listSchema, nonEmptyListSchema, objectSchema, shareSchema, textSchema } from '../../../framework/schemas';
import { amountRefusal } from '../../../joint-action/amounts';
import { itemSchema, largeQuantityRefusal } from '../../../parts/item';
import { unitPriceSchema, type UnitPrice } from '../../../framework/price';
import { tierSchema } from '../../../parts/tiers';
import { refusal } from '../refusals';

export const articleCodeSchema = described(textSchema(40), 'The article’s code in the price list.');

export const articleSchema = named(
  'Article',
  'An article of a price list. Prices are without tax.',
  objectSchema({
    code: described(articleCodeSchema, 'Its code, by which lists are compared and baskets are repeated.'),
    aliases: optional(
      listSchema(articleCodeSchema, 2),
      'Other codes that find it wherever a code is taken, such as its number in a list that counts 1, 2, 3.',
    ),
    name: described(textSchema(120), 'The name that lists and documents show.'),
    section: optional(textSchema(60), 'The heading that it is listed under, such as "Seed".'),
    unit: itemSchema.properties.unit,
    unitDecimals: itemSchema.properties.unitDecimals,
    step: described(quantityValueSchema, 'Members order multiples of this quantity.'),
    caseSize: described(quantityValueSchema, 'The supplier sells multiples of this quantity. It is whole steps.'),
    limit: optional(
      quantityValueSchema,
      'The most that all members together can get in one round, in its unit. The order has only the whole cases within it, which are shared as in a shortage. Absent for no limit.',
    ),
    weight: optional(quantityValueSchema, 'The weight of one unit, if freight is shared by weight.'),
    taxRate: described(shareSchema, 'The rate of tax: "0.06" is 6 %.'),
    tiers: described(
      nonEmptyListSchema(tierSchema, 5),
      'Its prices, which fall as the order grows. The first applies from zero, and is the list price.',
    ),
    priceAlone: optional(
      unitPriceSchema,
      'What a member would pay alone, without tax. Savings are measured against it.',
    ),
    deposit: optional(unitPriceSchema, 'The deposit on one unit, such as a bottle. Members get it back for empties.'),
    depositTaxRate: optional(shareSchema, 'The rate of tax on the deposit. Absent for none.'),
  }),
);
export type Article = Static<typeof articleSchema>;

/** The article without blanks around its texts. The code stays as it is, since programs name the article by it. */
export const trimArticle = (article: Article): Article => ({
  ...article,
  name: article.name.trim(),
  unit: article.unit.trim(),
  ...(article.section && { section: article.section.trim() }),
});

/** Returns the price of the first tier. No member pays more than this list price for one unit. */
export const listPriceOf = ({ tiers }: Article): UnitPrice =>
  orThrow(tiers[0], 'the first price of an article').unitPrice;

/** Price × quantity in minor units, halves rounded away from zero. */
export function minorAt({ amount, currency }: UnitPrice, quantity: Decimal | string): number {
  const minorInUnit = 10 ** currencyDigits(currency);
  if (typeof quantity === 'string') return roundedProduct(minorInUnit, amount, quantity);
  return new Decimal(amount).times(quantity).times(minorInUnit).round().toNumber();
}

/**
 * Refuses an amount that is above a hundredth of the largest allowed amount. The amount is one part of a sum, such as a
 * line of a bill, and the sum must stay within the limit too.
 */
export const lineAmountRefusal = (minor: number, field: string): Refusal | undefined =>
  amountRefusal(new Decimal(minor * 100), field);

/** The refusal for an article that can't be ordered as it stands. `row` names its place in the list. */
export function articleRefusal(
  article: Article,
  currency: Currency,
  row: number | string,
  field: string,
): Refusal | undefined {
  const { code, tiers, priceAlone, deposit, caseSize, unit } = article;
  if (!hasWholeSteps(article)) return refusal('ARTICLE_SIZES_WRONG', { code, row, field: `${field}.caseSize` });
  if (!hasFallingTiers(article)) return refusal('ARTICLE_TIERS_WRONG', { code, row, field: `${field}.tiers` });
  const prices = [...tiers.map(({ unitPrice }) => unitPrice), ...compact([priceAlone, deposit])];
  return (
    largeQuantityRefusal({ value: caseSize, unit }, `${field}.caseSize`) ??
    findFirstRefusal(prices, (price) =>
      price.currency === currency
        ? lineAmountRefusal(minorAt(price, caseSize), field)
        : refusal('WRONG_CURRENCY', { currency, field }),
    )
  );
}

const hasWholeSteps = ({ step, caseSize, unitDecimals }: Article): boolean =>
  step !== '0' &&
  caseSize !== '0' &&
  new Decimal(step).decimalPlaces() <= unitDecimals &&
  new Decimal(caseSize).mod(step).isZero();

/** Whether the first tier starts at zero, and each further tier starts at a larger quantity and costs no more. */
const hasFallingTiers = ({ tiers }: Article): boolean =>
  tiers.every(({ from, unitPrice }, index) => {
    const previousTier = tiers[index - 1];
    if (!previousTier) return from === '0';
    return new Decimal(from).gt(previousTier.from) && new Decimal(unitPrice.amount).lte(previousTier.unitPrice.amount);
  });
