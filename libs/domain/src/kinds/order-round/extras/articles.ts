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

const addExtras = (round: WithExtras, listed: Articles, isWanted: (extra: Extra) => boolean): Articles =>
  listed.merge(round.extras?.filter(isWanted).map((extra) => asArticle(extra, round.currency)) ?? []);

/** The listed articles, and after them those of the round. */
export const withExtras = (round: WithExtras, listed: Articles): Articles => addExtras(round, listed, () => true);

/** All that members can take or return in a round. */
export const getRoundArticles = oncePerState((round: Round, known: PriceListLookups) =>
  withExtras(round, articlesOf(known)),
);

/** All that can be on a receipt or on a supplier's invoice. */
export const listDeliverableArticles = (round: Round, known: PriceListLookups): Articles =>
  addExtras(round, articlesOf(known), ({ source }) => source === 'DELIVERY');

/**
 * Goods from the shelf and leftovers at a lower price bear no freight and no free lines. So they change no other bill.
 */
export const sharesCharges = ({ extras }: Pick<Round, 'extras'>, code = ''): boolean =>
  (extras?.get(code)?.source ?? 'DELIVERY') === 'DELIVERY';

/** Whether the article is an extra without a price, such as a crate. */
export const isDepositOnly = ({ extras }: Pick<Round, 'extras'>, code = ''): boolean =>
  extras?.has(code) === true && extras.get(code)?.unitPrice === undefined;

/** The code of the article whose stock these goods come from. */
export function findStockCode({ extras }: Pick<Round, 'extras'>, code: string): string {
  const extra = extras?.get(code);
  return extra?.source === 'LEFTOVERS' ? (extra.basedOn ?? code) : code;
}

/** The same goods with the same deposit get the same code in every round, so that their empties add up. */
export function newExtraCode({ name, unit, deposit }: Omit<Extra, 'code'>, articles: Articles): string {
  const digest = partId('extra', name.toLowerCase(), `${unit.toLowerCase()} ${deposit?.amount}`);
  // A code looks like +3FA9C1. If an article has it already, the next ones are +3FA9C1-2 and so on.
  const first = `+${digest.slice(-6).toUpperCase()}`;
  let code = first;
  for (let count = 2; articles.has(code); count++) code = `${first}-${count}`;
  return code;
}
