// The fields that all forms for a payment have.
import { mapKeys, mapValues } from 'es-toolkit';
import { Hidden, Input } from '../../../components';
import { useVisit } from '../../../visit';
import type { Book } from '../book';
import type { Item } from '../items/items.query';
import { TillField, type tills } from '../till';

/**
 * The party in the input of a payment. An item without one is a cost of the book itself or, if the money comes in, it
 * is on the association's account.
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

/** Cash has no reference, but the API requires one. */
export const noReference = '–';

interface PaymentFieldsProps {
  readonly currency: string;
  readonly amount?: string;
  /** The label of the amount, if the form has another amount too. */
  readonly label?: string;
  readonly through?: (typeof tills)[number];
  /** The names of the parties and what they owe, by their ids. A higher amount is saved only after a question. */
  readonly owed?: Readonly<Record<string, readonly [name: string, amount: string]>> | undefined;
}

export function PaymentFields({ currency, amount, label, through = 'BANK', owed }: PaymentFieldsProps) {
  const { t, format } = useVisit();
  // The typed amount is compared with the proposed one or, without that, with what the chosen party owes.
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
      <Input name="payments.0.paidAt" day="start" value={format.now} required />
      <TillField name="payments.0.through" value={through} />
      <Input name="payments.0.reference" label={t('money.referenceIfAny')} size={24} />
      <Input name="payments.0.evidence" label={t('money.evidence.receipt')} />
      <Hidden
        values={{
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
