import type { ComponentChildren } from 'preact';
import { DateField, Field, MoneyField, MutationForm, NumberField, SelectByName } from '../../forms';
import { useVisit, type MemberVisit } from '../../visit';
import { TillField } from './till';

/**
 * The kind of party in the input of a payment. An item without a party, such as a cost that is owed to nobody, concerns
 * the association or the consortium itself: `BOOK`.
 */
export const partyKindOf = (party: { readonly __typename: string } | null): string =>
  party ? (party.__typename === 'Supplier' ? 'SUPPLIER' : 'MEMBER') : 'BOOK';

/** What a party owes or is owed. */
export interface Item {
  readonly id: string;
  readonly kind: string;
  readonly inFavourOf: string;
  readonly party: { readonly __typename: string; readonly id: string; readonly name: string | null } | null;
  readonly action: { readonly title?: string | null } | null;
  readonly open: { readonly amount: string; readonly currency: string };
}

interface InBook {
  /** The consortium whose book it is in. Absent for the association's own. */
  readonly book?: string | undefined;
}

/** Enters a payment of what a party owes or is owed. */
export function Pay({ item, book, children }: InBook & { readonly item: Item; readonly children?: ComponentChildren }) {
  const { t, format, who } = useVisit() as MemberVisit;
  const { id, kind, inFavourOf, party, action, open } = item;
  const isOut = inFavourOf === 'PARTY';
  // An item without a party is a cost of the book itself, shown by the name of its joint action. If the money comes in,
  // it is what the association owes the consortium.
  const bookAsParty = isOut ? { id: book, name: action?.title } : { id: undefined, name: who.association?.name };
  // As a party, the association has the id `association`.
  const { id: partyId = 'association', name } = party ?? bookAsParty;
  return (
    <details>
      <summary>
        <span>{name ?? t('common.erasedName')}</span>
        <b class="r">{format.exact(open)}</b> {children && <small>{children}</small>}
      </summary>
      <MutationForm
        mutation="enterPayments"
        class="line"
        values={{
          'payments.0.party.kind': partyKindOf(party),
          'payments.0.party.id': partyId,
          'payments.0.book': book,
          'payments.0.direction': isOut ? 'OUT' : 'IN',
          'payments.0.amount.amount': format.exact(open),
          'payments.0.amount.currency': open.currency,
          // Items of these kinds are money that a party paid above its debts. It is returned from the party's credit, and not
          // as the payment of a debt.
          'payments.0.obligationId': kind === 'PAYMENT_IN' || kind === 'DEPOSIT' ? undefined : id,
        }}
      >
        <DateAndReference />
      </MutationForm>
    </details>
  );
}

/** The day, the account and the reference of a payment, with the button that enters it. */
function DateAndReference() {
  const { t, format } = useVisit();
  return (
    <>
      <DateField
        name="payments.0.paidAt"
        sentMoment="start"
        label={t('money.paidOn')}
        value={format.field(format.now)}
        required
      />
      <TillField name="payments.0.through" />
      <Field name="payments.0.reference" label={t('money.referenceIfAny')} size={24} />
      {/* Cash has no reference, but the API requires one. */}
      <input type="hidden" name="else.payments.0.reference" value="–" />
      <button>{t('money.submitPayment')}</button>
    </>
  );
}

interface LendProps {
  readonly book: string;
  readonly members: Parameters<typeof SelectByName>[0]['of'];
}

/** A consortium lends one of its members a part of a loan that it took itself. */
export function Lend({ book, members }: LendProps) {
  const { t, who } = useVisit() as MemberVisit;
  const { currency = '' } = who.association ?? {};
  return (
    <section>
      <h2>{t('money.lendTitle')}</h2>
      <MutationForm
        mutation="enterPayments"
        class="line"
        values={{
          'payments.0.party.kind': 'MEMBER',
          'payments.0.book': book,
          'payments.0.direction': 'OUT',
          'payments.0.advanceFor.kind': 'consortium',
          'payments.0.advanceFor.id': book,
        }}
      >
        <SelectByName name="payments.0.party.id" label={t('purchase.fields.member')} of={members} />
        <MoneyField
          name="payments.0.amount"
          label={t('meeting.call.amount', { currency })}
          currency={currency}
          required
        />
        <DateField name="payments.0.dueAt" sentMoment="end" label={t('meeting.call.until')} required />
        <NumberField
          name="payments.0.instalments"
          label={t('money.instalments')}
          inputMode="numeric"
          size={4}
          value="1"
        />
        <DateAndReference />
      </MutationForm>
    </section>
  );
}
