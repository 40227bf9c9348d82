// Describes how an article differs between an older and a newer price list.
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

/** Describes the details of `article` that differ from those of `compared`. The list price is not among them. */
export function describeDifferences(
  visit: Visit,
  article: Article | null,
  compared: Article | null,
): string | undefined {
  if (!article || !compared) return undefined;
  const comparedDetails = listDetails(visit, compared);
  const differing = listDetails(visit, article).filter((detail, index) => detail !== comparedDetails[index]);
  return joinWithDots(...differing) || undefined;
}
