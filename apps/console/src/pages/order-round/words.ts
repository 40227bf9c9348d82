// How the pages of order rounds write articles, prices and moments.
import { Temporal } from 'temporal-polyfill';
import { currencyDigits } from '@jointly/kernel';
import type { Money } from '../../texts/formatter';
import type { Visit } from '../../visit';
import type { Article } from './fields.query';

/** A price with at least the decimals of its currency. It is never rounded. */
export function priced({ amount, currency }: Money): Money {
  const [whole, decimals = ''] = amount.split('.');
  return { amount: [whole, decimals.padEnd(currencyDigits(currency), '0')].filter(Boolean).join('.'), currency };
}

export const listPriceOf = ({ tiers }: Pick<Article, 'tiers'>): Money => priced(tiers[0]!.unitPrice);

export const quantityOf = (value: string | null, { unit }: Pick<Article, 'unit'>) =>
  value === null ? undefined : { value, unit };

export const isPositive = (value: string | null | undefined): boolean => Number(value) > 0;

export const dotted = (...parts: readonly (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join(' · ');

type Packed = Pick<Article, 'code' | 'unit' | 'step' | 'caseSize'>;
export const comesInCases = ({ step, caseSize }: Packed): boolean => Number(caseSize) > Number(step);

/** "F1 · bag · case of 4" */
export const packOf = ({ t, format }: Visit, article: Packed): string =>
  dotted(
    article.code,
    article.unit,
    comesInCases(article) && t('round.caseOf', { size: format.number(article.caseSize) }),
  );

export const nameOf = ({ t }: Visit, party: { readonly name: string | null } | null | undefined): string =>
  party?.name ?? t('common.erasedName');

/** "13 Nov, 17:00" */
export const momentOf = ({ format }: Visit, at: string): string => `${format.shortDay(at)}, ${format.time(at)}`;

/** A moment as a `DateTimeField` needs it. */
export const typedMoment = ({ format }: Visit, at: string): string =>
  Temporal.Instant.from(at).toZonedDateTimeISO(format.timeZone).toPlainDateTime().toString({ smallestUnit: 'minute' });
