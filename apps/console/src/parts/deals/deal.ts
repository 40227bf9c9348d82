// A deal is what a joint action offers to a member: the goods, the price, the price of acting alone, and the deadline.
// This file words it once, for pages, tasks and messages.
import Decimal from 'decimal.js';
import type { ResultOf } from 'gql.tada';
import { present, type Deal } from '../../components';
import type { Money } from '../../texts/formatter';
import type { Visit } from '../../visit';
import type { Waiting } from '../tasks/to-do.query';
import type { purchaseDealFields, saleDealFields } from './deal.query';
import { describeFair } from './fair';
import { withOneStop } from './full-stop';

type Price = Pick<Money, 'amount'>;

/** The saving is rounded down: 8.45 against 10.00 alone is 15%. */
export function calculateSavedPercent({
  price,
  alone,
}: {
  readonly price: Price;
  readonly alone: Price | null;
}): number {
  return alone ? Math.max(0, Decimal.sub(alone.amount, price.amount).times(100).divToInt(alone.amount).toNumber()) : 0;
}

/** Until a purchase has a price, members only say how much they need. After that, they order. */
export function describePurchase({ t, format }: Visit, purchase: ResultOf<typeof purchaseDealFields>): Deal {
  const { item, award, deal, demandClosesAt, commitmentsCloseAt } = purchase;
  const closesAt = deal ? commitmentsCloseAt : demandClosesAt;
  const deadline =
    closesAt > format.now &&
    withOneStop(t(deal ? 'deal.orderBy' : 'deal.answerBy', { day: format.deadline(closesAt) }));
  if (!deal) return { offer: item.name, note: t('deal.noPrice'), deadline };
  const { price, highest, alone, aloneQuantity, quantity, hasTax } = deal;
  const shopTier = aloneQuantity && t('deal.ifYouTake', { quantity: format.quantity(aloneQuantity) });
  const shopPrice = alone && present([format.price(alone), shopTier]).join(' ');
  return {
    offer: t('deal.from', { item: item.name, name: format.name(award?.supplier) }),
    price: `${format.price(price)} ${price.currency}`,
    per: present([
      t('deal.per', { unit: item.unit }),
      quantity && t('deal.ifYouTake', { quantity: format.quantity(quantity) }),
      highest && t('deal.atMost', { price: format.price(highest) }),
    ]).join(', '),
    comparison: shopPrice && t('deal.shop', { price: shopPrice, percent: calculateSavedPercent(deal) }),
    note: t(hasTax ? 'purchase.price.taxIncluded' : 'purchase.price.allIncluded'),
    deadline,
  };
}

/**
 * A sale has a price only if it was opened with a known buyer, which gives it `promisesDueAt`. In any other sale,
 * buyers' offers still compete. `gatePrices` are what traders pay a member that sells alone.
 */
export function describeSale({ t, format }: Visit, sale: ResultOf<typeof saleDealFields>): Deal {
  const { item, promisesDueAt, offers, gatePrices } = sale;
  const offer = promisesDueAt && offers.length === 1 && offers[0];
  const deadline = promisesDueAt && withOneStop(t('deal.answerBy', { day: format.deadline(promisesDueAt) }));
  const [first, ...others] = offer ? offer.prices : [];
  if (!offer || !first) return { offer: item.name, note: t('deal.noBuyer'), deadline };
  const alone = gatePrices.at(-1)?.prices;
  const per = t('deal.per', { unit: item.unit });
  const writePrice = ({ unitPrice }: typeof first) => `${format.quoted(unitPrice)} ${unitPrice.currency}`;
  const hasGrades = others.length > 0 || Boolean(alone?.[1]);
  const withGrade = (price: typeof first) => (hasGrades ? `${writePrice(price)} (${price.grade})` : writePrice(price));
  return {
    offer: t('deal.to', { item: item.name, name: format.name(offer.buyer) }),
    price: writePrice(first),
    per: [hasGrades ? `${per} (${first.grade})` : per, ...others.map(withGrade)].join(', '),
    comparison: alone && t('deal.traders', { prices: format.list(alone.map(withGrade)) }),
    note: t('deal.saleCosts', { day: format.lastDay(offer.deliveryDueAt) }),
    deadline,
  };
}

/** The deal to which a task invites a member. */
export function findDeal(visit: Visit, { command, subject, enterprise }: Waiting): Deal | undefined {
  if (!enterprise) return undefined;
  if (command === 'makeCommitment' && subject?.__typename === 'BulkPurchase' && subject.deal)
    return describePurchase(visit, subject);
  if (command === 'pledge' && subject?.__typename === 'Campaign') return describeFair(visit, subject);
  if (command === 'promiseToSell' && subject?.__typename === 'JointSale' && subject.promisesDueAt)
    return describeSale(visit, subject);
  return undefined;
}

/** "Sugar from North Mill: 8.40 ETB per kg, at most 8.80. Shop price: 10.00. You save 16%." */
export function dealInWords({ t }: Visit, { offer, price, per, comparison }: Deal): string {
  return present([
    price ? t('deal.sentence', { offer, price: present([price, per]).join(' ') }) : `${offer}.`,
    comparison,
  ]).join(' ');
}

/** An order round and a funding have no single price. Their invitations name the supplier or the target instead. */
export function describeUnpriced(visit: Visit, { command, subject }: Waiting): string | undefined {
  if (command === 'setBasket' && subject?.__typename === 'OrderRound')
    return withOneStop(visit.t('deal.supplier', { name: visit.format.name(subject.supplier) }));
  const isFunded = subject?.__typename === 'SharedAsset' || subject?.__typename === 'Consortium';
  const funding = command === 'pledge' && isFunded ? subject.fundings.at(-1) : undefined;
  return funding && describeTarget(visit, funding.target);
}

export const describeTarget = ({ t, format }: Visit, target: Money): string =>
  `${t('funding.targetIs', { total: format.money(target) })} ${t('funding.payLess')}`;
