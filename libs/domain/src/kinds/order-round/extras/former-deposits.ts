// A member can return empties of an article that this round does not have, because it left the price list or was only
// in an earlier round. This file finds such an article in the earlier rounds, so that it can be added to this round as
// an unlisted article (an "extra").
import { ifSet, lookUpFurther, type AssociationId, type EnterpriseId, type StreamState } from '@jointly/kernel';
import { priceListStream } from '../../../framework/streams';
import type { Extra } from '../events/extras';
import { listPriceOf, type Article } from '../price-list/article';
import { articlesOf, type PriceListLookups } from '../price-list/price-list';
import { sumTakenWithDeposit, listNearbyRounds } from '../rules/held-empties';
import type { Round } from '../state';
import { withExtras } from './articles';

function asShelfGoods(article: Article): Extra {
  const { code, name, unit, unitDecimals, taxRate, deposit, depositTaxRate } = article;
  const unitPrice = listPriceOf(article).amount === '0' ? undefined : listPriceOf(article);
  return { code, source: 'SHELF', name, unit, unitDecimals, taxRate, ...ifSet({ unitPrice, deposit, depositTaxRate }) };
}

interface ReturnedArticle {
  readonly association: AssociationId;
  readonly member: EnterpriseId;
  readonly code: string;
}

/**
 * Finds the article as it was when the member last paid a deposit on it.
 * @throws LookupsMissing if that round's price list is not loaded yet. The executor loads it and decides again.
 */
export function findFormerArticle(
  round: Round,
  { association, member, code }: ReturnedArticle,
  known: Record<string, StreamState>,
): Extra | undefined {
  const lastRoundWithDeposit = listNearbyRounds(round, known).findLast(
    (nearbyRound) => nearbyRound.number < round.number && sumTakenWithDeposit(nearbyRound, round, member, code).gt(0),
  );
  if (!lastRoundWithDeposit) return undefined;
  const priceListLookups = lookUpFurther(known, {
    priceList: priceListStream(association, lastRoundWithDeposit.priceListId),
  });
  const formerListedArticles = articlesOf(priceListLookups as unknown as PriceListLookups);
  const article = withExtras(lastRoundWithDeposit, formerListedArticles).get(code);
  return article && asShelfGoods(article);
}
