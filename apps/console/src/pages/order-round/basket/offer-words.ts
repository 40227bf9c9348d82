// The words for an article at two prices.
import { priced } from '../../../parts/money/amounts';
import { joinWithDots } from '../../../texts/join';
import type { Visit } from '../../../visit';
import type { Article } from '../fields.query';
import { describeTiers } from '../prices/changes';

function listDetails(visit: Visit, article: Article) {
  const { t, format } = visit;
  const { name, unit, step, unitDecimals, taxRate, deposit, depositTaxRate } = article;
  return [
    name,
    unit,
    t('round.import.step', { step: format.number(step) }),
    unitDecimals > 0 && t('round.oneArticle.weighed'),
    `${t('round.sum.tax')} ${format.percent(taxRate)}`,
    deposit && `${t('round.oneArticle.deposit')} ${format.exact(priced(deposit))}`,
    depositTaxRate && `${t('round.oneArticle.depositTax')} ${format.percent(depositTaxRate)}`,
    describeTiers(visit, article),
  ];
}

/** What the article has beside its list price, and the other has not. */
export function describeDifferences(visit: Visit, article: Article | null, other: Article | null): string | undefined {
  if (!article || !other) return undefined;
  const shared = listDetails(visit, other);
  return joinWithDots(...listDetails(visit, article).filter((detail, place) => detail !== shared[place])) || undefined;
}
