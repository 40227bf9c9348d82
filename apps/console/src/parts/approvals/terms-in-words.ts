import { joinWithCommas } from '../../texts/join';
import type { MemberVisit } from '../../visit';

type Terms = readonly { readonly field: string; readonly value: string }[];

/**
 * One term of a proposal in words. Its `value` is a text, a code or a date. The version of the terms is left out, since
 * its number says nothing to people. So are ids of bookings and members, and `declines`, since the sentence already says that the
 * member withdraws.
 */
function termInWords({ t, format }: MemberVisit, { field, value }: Terms[number], all: Terms): string {
  if (['termsVersion', 'bookingId', 'fromEnterpriseId', 'declines'].includes(field)) return '';
  if (field === 'scopes') return joinWithCommas(...value.split(', ').map((scope) => t(`code.${scope as 'BOOK'}`)));
  if (field === 'most') return t('approval.maximumPrice', { price: value });
  const [start, end] = ['start', 'end'].map((name) => all.find((term) => term.field === name)?.value);
  // The hours of a booking are one term in words.
  if (start && end && field === 'end') return '';
  if (start && end && field === 'start') return `${format.day(start)}, ${format.span({ start, end })}`;
  if (field === 'maximumLandedUnitPrice') {
    // The unit follows the number, as in "20 kg".
    const unit = all.find((term) => term.field === 'quantity')?.value.replace(/^\S+ (× )?/, '');
    return t('approval.maximumPrice', { price: unit ? t('common.currencyPerUnit', { currency: value, unit }) : value });
  }
  if (field === 'corrects') return t('sale.replacesEarlier');
  // `value` can be any stage, role or count. The casts name one of each, since the types need a key of the texts.
  if (field === 'stage') return t(`code.${value as 'PERFORMING'}`);
  if (field === 'role') return t(`code.role.${value as 'COORDINATOR'}`);
  const counted = t.optional(`meeting.counts.${field}`);
  if (counted) return `${value} ${counted}`;
  if (field === 'command' || field === 'outcome' || field === 'decision') return t.optional(`code.${value}`) ?? value;
  return /^\d{4}-\d\d-\d\dT/.test(value) ? format.day(value) : value;
}

/**
 * A proposal in a few words, for lists of what waits or was rejected. It reads `terms`, since people who see these lists
 * may not see `changes`. Whoever decides sees `Changes` instead.
 */
export const termsInWords = (visit: MemberVisit, terms: Terms): string =>
  joinWithCommas(...terms.map((term) => termInWords(visit, term, terms)));
