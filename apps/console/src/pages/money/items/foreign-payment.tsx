// The form that records the payment of a supplier's bill in another currency. The person copies two amounts from the
// bank's document: what was sent in the other currency, and what that cost in the book's currency.
import { Input } from '../../../components';
import type { Money } from '../../../texts/formatter';
import { withParameter, useVisit, useMemberVisit } from '../../../visit';
import { BillForm, type ItemProps } from './item-forms';
import { PaymentFields } from '../payments/pay';

const foreignAmountField = 'payments.0.foreignAmount';

/**
 * `open` is the unpaid amount in the bill's own currency. It is null if the bill was recorded in the book's currency.
 */
export function ForeignPayForm({ open, ...props }: ItemProps & { readonly open: Money | null }) {
  const { t } = useVisit();
  const { currency } = props.book;
  return (
    <BillForm {...props} note={t(open ? 'money.foreign.help' : 'money.foreign.wholeBill')}>
      {open ? (
        <Input
          name={foreignAmountField}
          label={t('money.foreign.sent', { currency: open.currency })}
          currency={open.currency}
          value={open}
          size={14}
          required
        />
      ) : (
        <>
          <Input name={`${foreignAmountField}.currency`} size={4} required />
          <Input name={`${foreignAmountField}.amount`} label={t('change.field.foreignAmount')} size={14} required />
        </>
      )}
      <PaymentFields book={props.book} currency={currency} label={t('money.foreign.cost', { currency })} />
    </BillForm>
  );
}

/** The link that switches between the form for the book's currency and the form for another currency. */
export function CurrencyOfPayment({ book, isForeign }: ItemProps & { readonly isForeign: boolean }) {
  const visit = useMemberVisit();
  const { t } = visit;
  return (
    <p>
      <a href={withParameter(visit, 'paid', isForeign ? 'own' : 'foreign')}>
        {isForeign ? t('money.foreign.paidInOwn', { currency: book.currency }) : t('money.foreign.paidInOther')}
      </a>
    </p>
  );
}
