// Describes how an article differs between an older and a newer price list.
import { padToCurrencyDigits } from '../../../parts/money/amounts';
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
    deposit && `${t('round.oneArticle.deposit')} ${format.exact(padToCurrencyDigits(deposit))}`,
    depositTaxRate && `${t('round.oneArticle.depositTax')} ${format.percent(depositTaxRate)}`,
    describeTiers(visit, article),
  ];
}

/** Describes the details in which `article` differs from `otherVersion`. The list price is not among them. */
export function describeDifferences(
  visit: Visit,
  article: Article | null,
  otherVersion: Article | null,
): string | undefined {
  if (!article || !otherVersion) return undefined;
  const otherDetails = listDetails(visit, otherVersion);
  const differingDetails = listDetails(visit, article).filter((detail, index) => detail !== otherDetails[index]);
  return joinWithDots(...differingDetails) || undefined;
}
