// How the pages of order rounds write articles, prices and sums.
import { orThrow } from '@jointly/kernel';
import type { Money } from '../../texts/formatter';
import { isStaff, takesPart, type Visit } from '../../visit';
import type { Article, Round } from './fields.query';
import { padToCurrencyDigits } from '../../parts/money/amounts';
import { findOwnCode } from '../../texts/article-code';
import { joinWithDots } from '../../texts/join';

/** The list price is the price of the first tier. Later tiers are lower prices for larger quantities. */
export const getListPrice = ({ tiers }: Pick<Article, 'tiers'>): Money =>
  padToCurrencyDigits(orThrow(tiers[0], 'the first tier of an article').unitPrice);

export const isPositive = (value: string | null | undefined): boolean => Number(value) > 0;

type Packed = Pick<Article, 'code' | 'name' | 'unit' | 'step' | 'caseSize'> &
  Partial<Pick<Article, 'deposit' | 'limit'>>;

/** Whether a case, which the supplier sells only whole, is larger than the step in which members order the article. */
export const comesInCases = ({ step, caseSize }: Packed): boolean => Number(caseSize) > Number(step);

/** Returns the article's code for officers, who deal with the supplier. Members see only names, and get false. */
export const shownCode = (visit: Visit, article: Pick<Article, 'code' | 'name'>) =>
  takesPart(visit) && isStaff(visit) && findOwnCode(article);

export const isAboveLimit = ({ limit }: { readonly limit?: string | null }, quantity: string | undefined): boolean =>
  Number(quantity) > Number(limit ?? Infinity);

/** Says how much of an article all members together can get, if it has a limit. */
export function describeLimit({ t, format }: Visit, { limit }: { readonly limit?: string | null }) {
  if (!limit) return undefined;
  return isPositive(limit) ? t('round.limit.forAll', { limit: format.number(limit) }) : t('round.limit.soldOut');
}

/** Describes how an article is packed, such as "F1 · bag · case of 4". */
export const describePack = (visit: Visit, article: Packed): string =>
  joinWithDots(
    shownCode(visit, article),
    article.unit,
    comesInCases(article) && visit.t('round.caseOf', { size: visit.format.number(article.caseSize) }),
    describeLimit(visit, article),
    article.deposit &&
      `${visit.t('invoices.line.DEPOSIT')} ${visit.format.exact(padToCurrencyDigits(article.deposit))}`,
  );

/** Tells a member the deadline, and what comes on top of the prices. */
export function describeOrdering({ t, format }: Visit, { closesAt, currency, fee }: Round): string {
  const orderBy = t('round.basket.orderBy', { time: format.shortDayAndTime(closesAt), currency });
  return isPositive(fee) ? `${orderBy} ${t('round.basket.fee', { fee: format.percent(fee) })}` : orderBy;
}

/** Few rounds have these parts, so they are left out if they are zero. */
const rareParts = ['deposits', 'other'];

/** Returns the label and the amount of each of these parts of a total. */
export const describeSums = <Part extends 'goods' | 'freight' | 'deposits' | 'other' | 'fee' | 'tax' | 'total'>(
  { t, format }: Pick<Visit, 't' | 'format'>,
  sums: Readonly<Record<NoInfer<Part>, Money>>,
  parts: readonly Part[],
) =>
  parts
    .filter((part) => !rareParts.includes(part) || Number(sums[part].amount) !== 0)
    .map((part) => [t(`round.sum.${part}`), format.money(sums[part])] as const);
