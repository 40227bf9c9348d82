import { joinWithCommas } from '../../texts/join';
import type { MemberVisit } from '../../visit';
import { beforeTax, type Taxed } from '../money/registered';

type Terms = readonly { readonly field: string; readonly value: string }[];

/**
 * Ids and the version of the terms say nothing to people. `declines` is left out because the sentence around the terms
 * already says that the member withdraws.
 */
const hiddenFields = ['termsVersion', 'bookingId', 'fromEnterpriseId', 'declines'];

/** Matches the beginning of a timestamp, such as "2026-01-06T". */
const timestampPattern = /^\d{4}-\d\d-\d\dT/;

const findValue = (terms: Terms, field: string) => terms.find((term) => term.field === field)?.value;

/** Writes the highest price that a member accepts, with the unit of the term `quantity` if there is one. */
function maximumUnitPriceInWords(t: MemberVisit['t'], price: string, terms: Terms): string {
  // A quantity has a number before its unit, and may have the sign "×" between them. "20 kg" has the unit "kg".
  const numberBeforeUnit = /^\S+ (× )?/;
  const unit = findValue(terms, 'quantity')?.replace(numberBeforeUnit, '');
  const priceWithUnit = unit ? t('common.currencyPerUnit', { currency: price, unit }) : price;
  return t('approval.maximumPrice', { price: priceWithUnit });
}

/**
 * Puts one term of a proposal into words. Its `value` is a text, a code or a date. A cast such as `as 'BOOK'` names one
 * of the possible codes, only because the types need a known key of the texts.
 */
function termInWords(visit: MemberVisit, { field, value }: Terms[number], terms: Terms, action: Taxed): string {
  const { t, format } = visit;
  if (hiddenFields.includes(field)) return '';
  if (field === 'scopes') {
    const scopeNames = value.split(', ').map((scope) => t(`code.${scope as 'BOOK'}`));
    return joinWithCommas(...scopeNames);
  }
  if (field === 'most') return t('approval.maximumPrice', { price: value });
  const start = findValue(terms, 'start');
  const end = findValue(terms, 'end');
  // The start and the end of a booking are written together, in the place of the start.
  if (start && end && field === 'end') return '';
  if (start && end && field === 'start') return `${format.day(start)}, ${format.span({ start, end })}`;
  if (field === 'maximumLandedUnitPrice') return beforeTax(visit, action, maximumUnitPriceInWords(t, value, terms));
  if (field === 'corrects') return t('sale.replacesEarlier');
  if (field === 'stage') return t(`code.${value as 'PERFORMING'}`);
  if (field === 'role') return t(`code.role.${value as 'COORDINATOR'}`);
  const nameOfCountedThings = t.optional(`meeting.counts.${field}`);
  if (nameOfCountedThings) return `${value} ${nameOfCountedThings}`;
  if (field === 'command') return t.optional(`code.${value}`) ?? t('change.otherCommand');
  if (field === 'outcome' || field === 'decision') return t.optional(`code.${value}`) ?? value;
  return timestampPattern.test(value) ? format.day(value) : value;
}

/**
 * Describes a proposal in a few words, for lists of waiting or rejected proposals. It reads the proposal's `terms`,
 * because the readers of these lists may lack the right to see its full `changes`.
 */
export const termsInWords = (visit: MemberVisit, terms: Terms, action: Taxed = {}): string =>
  joinWithCommas(...terms.map((term) => termInWords(visit, term, terms, action)));
