// The GraphQL types of baskets and of billing. A basket is what one member orders in an order round. An article's
// "price alone" is what a member would pay for it without the association. Savings are measured against that price.
import { Type, type Static } from '@sinclair/typebox';
import {
  articleSchema,
  collectionPlaceSchema,
  idSchema,
  lineOutcomeSchema,
  memberIdSchema,
  unitPriceSchema,
} from '@jointly/domain';
import { described, enumSchema, moneySchema, nullable, quantityValueSchema } from '@jointly/kernel';
import { defineDocument, sealedText } from '@jointly/read-models';
import { userErrorShape } from '../../core/graphql/types/mutation-payload';

/** The fields that say how a newer price list changed one article. */
export const changeFields = {
  outcome: lineOutcomeSchema,
  before: described(articleSchema, 'The article as it was accepted.'),
  after: nullable(articleSchema, 'The article in the newer list. Null if that has none with its code.'),
};

const lineChangeShape = defineDocument('BasketLineChange', 'A line of a basket that newer prices have changed.', {
  ...changeFields,
  quantity: described(quantityValueSchema, 'What the member asked for, in the unit of `before`.'),
  most: described(quantityValueSchema, 'The most that it accepted.'),
  awaitsAnswer: described(Type.Boolean(), 'Whether the member can still order it with `answerNewPrices`.'),
});

/** The fields of the sums that are billed to one member, or to all members together. */
export const sumFields = {
  goods: described(moneySchema, 'The part of the total that pays for the articles.'),
  freight: described(moneySchema, 'The part of the total that pays for transport.'),
  fee: described(moneySchema, 'The association’s fee.'),
  other: described(
    moneySchema,
    'Deposits and shared free lines, less returned empties and what exceeds the most of a basket.',
  ),
  tax: described(moneySchema, 'The part of the total that is tax, as a sum of money.'),
  total: described(moneySchema, 'The sum of these five.'),
  covered: described(moneySchema, 'The goods that have a price alone.'),
  alone: nullable(moneySchema, 'What those would have cost alone. Null if nothing is covered.'),
  saving: nullable(
    moneySchema,
    'What was saved on them, after their part of freight and fee. `results` also counts disputes, write-offs and what the association bears. Null if nothing is covered.',
  ),
  coverage: nullable(quantityValueSchema, 'The share of the goods that the saving is about. Null without goods.'),
};

const lineShape = defineDocument('BasketArticle', 'One article of a member in a round.', {
  article: described(articleSchema, 'The article, as the supplier’s price list has it.'),
  quantity: described(quantityValueSchema, 'What the member wants. Zero for a rest or a replacement that it took.'),
  most: described(quantityValueSchema, 'The most that it accepts.'),
  allotted: nullable(quantityValueSchema, 'Its part of the order. Null before the order.'),
  planned: nullable(
    quantityValueSchema,
    'Its part of what arrived, or of the order until then. Null before the order.',
  ),
  taken: nullable(
    quantityValueSchema,
    'The planned quantity, unless a hand-out states another. Null before the order.',
  ),
  returned: nullable(quantityValueSchema, 'The part of `taken` that went back to the supplier. Null before the order.'),
  free: nullable(quantityValueSchema, 'The part of `taken` that costs nothing. Null before the order.'),
  unsigned: nullable(
    quantityValueSchema,
    'The part of `taken` that the member neither accepted in its basket nor signed for. Null before the order.',
  ),
  unitPrice: described(unitPriceSchema, 'The list price. After the order, the price of what the member takes.'),
  amount: described(moneySchema, 'The quantity at that price, without tax. After the order, what it takes.'),
});

/** The fields that a saved basket and a draft have in common. */
const contentFields = {
  lines: described(Type.Array(lineShape), 'Its articles.'),
  goods: described(moneySchema, 'The sum of the lines.'),
  limit: described(
    moneySchema,
    'The most that it can cost without tax, with deposits, even if the member bore all the freight.',
  ),
  limitWithTax: described(moneySchema, 'The same with tax.'),
  mostToPay: described(moneySchema, 'The same with tax, and with 10 % more of weighed goods, which can be that heavy.'),
  savingOnGoods: nullable(
    moneySchema,
    'What the lines cost less than alone, before freight and fee. Null if none has a price alone.',
  ),
  provenSavingOnGoods: nullable(
    moneySchema,
    'The same for the prices alone that have evidence, which count in results. Null if none has.',
  ),
};

export const basketStatusSchema = enumSchema('BasketStatus', 'A member’s answer in an order round.', {
  NO_ANSWER: 'It has not answered.',
  EMPTY: 'It orders nothing.',
  FILLED: 'It has a basket.',
  LEFT_OUT: 'Its basket was left out of the order.',
});
export type BasketStatus = Static<typeof basketStatusSchema>;

export const basketShape = defineDocument('Basket', 'A member’s part in an order round.', {
  roundId: described(idSchema, 'The round in which the member orders, with its deadline and its articles.'),
  enterpriseId: memberIdSchema,
  status: basketStatusSchema,
  number: nullable(Type.Integer(), 'Its number in the round. Null for members, and if it never had lines.'),
  ...contentFields,
  place: nullable(
    collectionPlaceSchema,
    'Where the member collects, as chosen in this round or an earlier one. Null if it has not chosen, or if the round has one place.',
  ),
  removedPlace: nullable(Type.String(), 'The name of the place that the member chose, if the round no longer has it.'),
  priceChanges: described(
    Type.Array(lineChangeShape),
    'What newer prices did to it since the member last answered. Lines that don’t count are not among `lines`.',
  ),
  paperWaits: described(Type.Boolean(), 'Whether a basket on paper waits for a second person.'),
  leftOutReason: nullable(sealedText, 'Why the basket is not in the order. Null if it was not left out.'),
  credit: nullable(
    moneySchema,
    'If members pay ahead, until the order: the member’s credit and its advance for this round, less its debts.',
  ),
  waived: nullable(
    moneySchema,
    'Until the order: the part of `limitWithTax` that the member need not pay ahead, by its allowance when it last saved the basket. Null if there is none.',
  ),
  isPaidAhead: nullable(Type.Boolean(), 'Whether that credit, and what is waived, cover `limitWithTax`.'),
  bill: nullable(
    defineDocument('BasketBill', 'What a member was billed in a round, with all corrections.', sumFields),
    'Null until it is billed, and for viewers who may not see its account.',
  ),
});

export const basketDraftShape = defineDocument('BasketDraft', 'A basket that is not set yet, at a round’s prices.', {
  roundId: nullable(idSchema, 'The earlier round that it is copied from.'),
  ...contentFields,
  missingArticles: described(
    Type.Array(Type.String()),
    'The codes of copied lines that are left out, since the article is no longer listed or has other steps.',
  ),
  missingArticleNames: described(
    Type.Array(Type.String()),
    'What the earlier list called the goods that are left out, in the order of their codes.',
  ),
  refusal: nullable(userErrorShape, 'What is wrong with its lines. It then has none.'),
});
