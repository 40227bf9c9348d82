// Writes the fields of a payment as query strings, so that one field of the form can carry them all.
import { ifSet } from '@jointly/kernel';
import { rowText } from '@jointly/tables';
import type { TakenRow } from '../../../parts/lists/load-list';
import { noReference } from '../../../parts/money/reference';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { toPartyFields } from '../payments/pay';
import type { Match } from './bank.query';
import { findRest, isPartlyEntered } from './recorded';

/** The fields of the payment, without its party. */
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
