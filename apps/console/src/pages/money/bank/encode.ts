// The form that imports a bank statement has a row for each payment. Several values of a row travel in one form field,
// as a query string such as "direction=IN&amount.amount=40.00". This file writes these strings.
import { ifSet } from '@jointly/kernel';
import { rowText } from '@jointly/tables';
import type { TakenRow } from '../../../parts/lists/load-list';
import { noReference } from '../../../parts/money/reference';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { toPartyFields } from '../payments/pay';
import type { Match } from './bank.query';
import { findRest, isPartlyEntered } from './recorded';

/** Encodes the payment without its party. If a part of the row is recorded already, the amount is only what is left. */
export function encodePayment({ value, original }: TakenRow<Match>, { format }: MemberVisit, book: Book): string {
  const { day, direction, reference } = value;
  const { amount, currency } = findRest(value);
  return new URLSearchParams({
    ...(book.consortium && { book: book.consortium }),
    ...(original && { correctedFrom: rowText(original).slice(0, 1_000) || '–' }),
    ...(isPartlyEntered(value) && { isPartOfRow: 'true' }),
    direction,
    reference: reference || noReference,
    'paidAt.start': day,
    'amount.amount': format.typed(amount),
    'amount.currency': currency,
  }).toString();
}

/** Encodes the party and the items that the payment settles. Without an item, it is an advance. */
export function encodePartyAndItems(
  book: Book,
  { party, direction }: Pick<Match, 'party' | 'direction'>,
  [item, ...furtherItems]: readonly { readonly id: string }[],
): string {
  return new URLSearchParams({
    ...toPartyFields(book, party, direction),
    ...ifSet({ obligationId: item?.id }),
    ...Object.fromEntries(furtherItems.map(({ id }, index) => [`furtherObligationIds.${index}`, id])),
  }).toString();
}
