// Pays a supplier's bill in another currency, with both amounts from the bank's paper.
import { Input } from '../../../components';
import type { Money } from '../../../texts/formatter';
import { withParameter, useVisit, useMemberVisit } from '../../../visit';
import { BillForm, type ItemProps } from './item-forms';
import { PaymentFields } from '../payments/pay';

const name = 'payments.0.foreignAmount';

/** @param open what is open in the bill's currency; null if the bill was recorded in that of the book */
export function ForeignPayForm({ open, ...props }: ItemProps & { readonly open: Money | null }) {
  const { t } = useVisit();
  const { currency } = props.book;
  return (
    <BillForm {...props} note={t(open ? 'money.foreign.help' : 'money.foreign.wholeBill')}>
      {open ? (
        <Input
          name={name}
          label={t('money.foreign.sent', { currency: open.currency })}
          currency={open.currency}
          value={open}
          size={14}
          required
        />
      ) : (
        <>
          <Input name={`${name}.currency`} size={4} required />
          <Input name={`${name}.amount`} label={t('change.field.foreignAmount')} size={14} required />
        </>
      )}
      <PaymentFields currency={currency} label={t('money.foreign.cost', { currency })} />
    </BillForm>
  );
}

/** Changes between the form for a payment in the book's currency and the one for another. */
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
