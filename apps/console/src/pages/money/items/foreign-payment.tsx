// Pays a supplier's bill in another currency, with both amounts from the bank's paper.
import { Card, Form, Input } from '../../../components';
import type { Money } from '../../../texts/formatter';
import { withParameter, useVisit, useMemberVisit } from '../../../visit';
import type { ItemProps } from './item-forms';
import { PaymentFields } from '../payments/pay';

const name = 'payments.0.foreignAmount';

/** @param open what is open in the bill's currency; null if the bill was recorded in that of the book */
export function ForeignPayForm({ book, item, then, open }: ItemProps & { readonly open: Money | null }) {
  const { t } = useVisit();
  const form = {
    mutation: 'enterPayments',
    submit: t('money.submitPayment'),
    then,
    done: t('money.paymentRecorded'),
    values: {
      'payments.0.party.kind': 'SUPPLIER',
      'payments.0.party.id': item.party?.id,
      'payments.0.book': book.consortium,
      'payments.0.direction': 'OUT',
      'payments.0.obligationId': item.id,
    },
  } as const;
  return (
    <Card title={t('money.cash.title')} note={t(open ? 'money.foreign.help' : 'money.foreign.wholeBill')}>
      <Form {...form}>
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
            <Input name={`${name}.currency`} value="USD" size={4} required />
            <Input name={`${name}.amount`} label={t('change.field.foreignAmount')} size={14} required />
          </>
        )}
        <PaymentFields currency={book.currency} label={t('money.foreign.cost', { currency: book.currency })} />
      </Form>
    </Card>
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
