// A round can have articles that are not on its price list, called "extras": a replacement, a crate, goods from the
// association's shelf, or leftovers at a lower price. They are received, handed out and billed like the listed ones.
import { ifSet, oncePerState, partId, type Currency } from '@jointly/kernel';
import type { Extra } from '../events/extras';
import type { Article } from '../price-list/article';
import { articlesOf, type Articles, type PriceListLookups } from '../price-list/price-list';
import type { Round } from '../state';

type WithExtras = Pick<Round, 'extras' | 'currency'>;

/** Turns an extra into an article. It has no price for buying alone, so it adds no saving. */
export function asArticle(extra: Extra, currency: Currency): Article {
  const { code, name, unit, unitDecimals, taxRate, deposit, depositTaxRate } = extra;
  const { unitPrice = { amount: '0', currency } } = extra;
  const figures = { taxRate, tiers: [{ from: '0', unitPrice }], ...ifSet({ deposit, depositTaxRate }) };
  return { code, name, unit, unitDecimals, step: '1', caseSize: '1', ...figures };
}

const addExtras = (round: WithExtras, listedArticles: Articles, isWanted: (extra: Extra) => boolean): Articles =>
  listedArticles.merge(round.extras?.filter(isWanted).map((extra) => asArticle(extra, round.currency)) ?? []);

const cachedByExtrasAndList = oncePerState((extras: NonNullable<Round['extras']>, currency: Currency) =>
  oncePerState((listedArticles: Articles) => addExtras({ extras, currency }, listedArticles, () => true)),
);

/** Returns the articles of the price list, followed by the round's extras. The result is cached until either changes. */
export const withExtras = ({ extras, currency }: WithExtras, listedArticles: Articles): Articles =>
  extras ? cachedByExtrasAndList(extras, currency)(listedArticles) : listedArticles;

/** Returns all articles that members can take or return in a round. */
export const getRoundArticles = (round: Round, known: PriceListLookups): Articles =>
  withExtras(round, articlesOf(known));

/** Lists the articles that can be on a receipt or on a supplier's invoice: the listed ones, and delivered extras. */
export const listDeliverableArticles = (round: Round, known: PriceListLookups): Articles =>
  addExtras(round, articlesOf(known), ({ source }) => source === 'DELIVERY');

/**
 * Whether an article bears a part of the freight and of the supplier's other charges. Only the goods of this round's
 * delivery do. Goods from the shelf and leftovers at a lower price don't, so they change no other member's bill.
 */
export const sharesCharges = ({ extras }: Pick<Round, 'extras'>, code = ''): boolean =>
  (extras?.get(code)?.source ?? 'DELIVERY') === 'DELIVERY';

/** Whether the article is an extra without a price, such as a crate. */
export const isDepositOnly = ({ extras }: Pick<Round, 'extras'>, code = ''): boolean =>
  extras?.has(code) === true && extras.get(code)?.unitPrice === undefined;

/**
 * Finds the code under which these goods were received. For leftovers, that is the article that they are left over
 * from.
 */
export function findStockCode({ extras }: Pick<Round, 'extras'>, code: string): string {
  const extra = extras?.get(code);
  return extra?.source === 'LEFTOVERS' ? (extra.basedOn ?? code) : code;
}

/**
 * Derives the code of a new extra from its name, unit and deposit. So the same goods get the same code in every round,
 * and their empties add up.
 */
export function newExtraCode({ name, unit, deposit }: Omit<Extra, 'code'>, articles: Articles): string {
  const digest = partId('extra', name.toLowerCase(), `${unit.toLowerCase()} ${deposit?.amount}`);
  // A code looks like +3FA9C1. If an article has it already, the next ones are +3FA9C1-2 and so on.
  const baseCode = `+${digest.slice(-6).toUpperCase()}`;
  let code = baseCode;
  for (let count = 2; articles.has(code); count++) code = `${baseCode}-${count}`;
  return code;
}
