// The fields that all forms for a payment have.
import { mapKeys, mapValues } from 'es-toolkit';
import { Hidden, Input } from '../../../components';
import { findDeadline } from '../../../parts/money/days-overdue';
import { useVisit } from '../../../visit';
import type { Book } from '../book';
import type { Item } from '../items/items.query';
import { TillField, type tills } from '../till';
import { noReference } from '../../../parts/money/reference';

/**
 * Returns the fields that name the party in a payment's input. If an item has no party, money that goes out is a cost
 * of the book itself, and money that comes in is booked on the association's account.
 */
export function toPartyFields(book: Book, party: Item['party'], direction: string) {
  if (!party) return { 'party.kind': 'BOOK', 'party.id': direction === 'OUT' ? book.id : 'association' };
  return { 'party.kind': party.__typename === 'Supplier' ? 'SUPPLIER' : 'MEMBER', 'party.id': party.id };
}

/** The values of a form that enters one payment. */
export const toPaymentValues = (
  book: Book,
  party: Item['party'],
  direction: string,
  otherFields: Readonly<Record<string, string | undefined>>,
) =>
  mapKeys(
    { ...toPartyFields(book, party, direction), book: book.consortium, direction, ...otherFields },
    (_, name) => `payments.0.${name}`,
  );

/** Whether a payment with today's date would count against a member's record. */
export function isLateToday({ party, inFavourOf, ...dates }: MembersBill, now: string): boolean {
  const dueAt = findDeadline(dates);
  return party?.__typename === 'Enterprise' && inFavourOf === 'ASSOCIATION' && dueAt !== null && dueAt <= now;
}

type MembersBill = Pick<Item, 'inFavourOf' | 'dueAt' | 'extendedDueAt'> & {
  readonly party: { readonly __typename: string } | null;
};

interface PaymentFieldsProps {
  /** Leaves the day empty, so that a late entry does not pass for a late payment. */
  readonly asksForDay?: boolean;
  readonly book: Book;
  readonly currency: string;
  readonly amount?: string;
  /** The label of the amount, if the form has another amount too. */
  readonly label?: string;
  readonly through?: (typeof tills)[number];
  /** The names of the parties and what they owe, by their ids. A higher amount is saved only after a question. */
  readonly owed?: Readonly<Record<string, readonly [name: string, amount: string]>> | undefined;
}

export function PaymentFields({
  book,
  currency,
  amount,
  label,
  through = 'BANK',
  owed,
  asksForDay,
}: PaymentFieldsProps) {
  const { t, format } = useVisit();
  // The field asks for confirmation if the typed amount is far from the expected one. It expects `amount` if that is
  // given. Otherwise it expects the debt of the party that is chosen in the field named by `by`.
  const expected = amount ?? (owed && { by: 'payments.0.party.id', of: mapValues(owed, ([, open]) => open) });
  return (
    <>
      <Input
        name="payments.0.amount"
        label={label}
        hint={amount && t('money.partPaymentHelp')}
        currency={currency}
        value={amount}
        expected={expected}
        size={14}
        required
      />
      <Input
        name="payments.0.paidAt"
        day="start"
        hint={t('money.paidAtHelp')}
        value={asksForDay ? undefined : format.now}
        required
      />
      <TillField book={book} name="payments.0.through" value={through} />
      <Input name="payments.0.reference" label={t('money.referenceIfAny')} size={24} />
      <Input name="payments.0.evidence" label={t('money.evidence.receipt')} />
      <Hidden
        values={{
          // The server uses the value of an `else.` field if the person left the field of that name empty.
          'else.payments.0.reference': noReference,
          owed: owed && JSON.stringify(owed),
        }}
      />
    </>
  );
}

/** The day on which a transfer, a write-off or a reversal counts in the books. */
export function AccountingDate() {
  const { t } = useVisit();
  return <Input name="datedAt" day="start" label={t('money.datedAt')} hint={t('money.datedAtHelp')} />;
}
