// How the pages of order rounds write articles, prices and moments.
import type { Money } from '../../texts/formatter';
import { isStaff, takesPart, type Visit } from '../../visit';
import type { Article } from './fields.query';
import { priced } from '../../parts/money/amounts';
import { findOwnCode } from '../../texts/article-code';
import { joinWithDots } from '../../texts/join';

export const getListPrice = ({ tiers }: Pick<Article, 'tiers'>): Money => priced(tiers[0]!.unitPrice);

export const isPositive = (value: string | null | undefined): boolean => Number(value) > 0;

type Packed = Pick<Article, 'code' | 'name' | 'unit' | 'step' | 'caseSize'> & Partial<Pick<Article, 'deposit'>>;
export const comesInCases = ({ step, caseSize }: Packed): boolean => Number(caseSize) > Number(step);

/** Codes are for officers, who deal with the supplier. Members read names. */
export const shownCode = (visit: Visit, article: Pick<Article, 'code' | 'name'>) =>
  takesPart(visit) && isStaff(visit) && findOwnCode(article);

/** "F1 · bag · case of 4" */
export const describePack = (visit: Visit, article: Packed): string =>
  joinWithDots(
    shownCode(visit, article),
    article.unit,
    comesInCases(article) && visit.t('round.caseOf', { size: visit.format.number(article.caseSize) }),
    article.deposit && `${visit.t('invoices.line.DEPOSIT')} ${visit.format.exact(priced(article.deposit))}`,
  );

/** The parts of a total with their labels. Those that few rounds have are left out if they are zero. */
export const describeSums = <Part extends 'goods' | 'freight' | 'deposits' | 'other' | 'fee' | 'tax' | 'total'>(
  { t, format }: Pick<Visit, 't' | 'format'>,
  sums: Readonly<Record<NoInfer<Part>, Money>>,
  parts: readonly Part[],
) =>
  parts
    .filter((part) => (part !== 'deposits' && part !== 'other') || Number(sums[part].amount) !== 0)
    .map((part) => [t(`round.sum.${part}`), format.money(sums[part])] as const);
