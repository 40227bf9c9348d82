// A bill, how to pay it, and "I have paid".
import { useRef } from 'preact/hooks';
import { mutate } from './api';
import { Form } from './form';
import { day, money, type Bill } from './home';

export function OpenBill({ bill }: { bill: Bill }) {
  const { id: itemId, purpose, dueAt, open, payTo, paymentReference, memberInvoice, paymentNotice } = bill;
  // After a lost answer, the same input is sent again.
  const paidAt = useRef<string | null>(null);
  const report = async () => {
    paidAt.current ??= new Date().toISOString();
    await mutate('reportPayment', { itemId, amount: open, paidAt: paidAt.current, through: 'BANK' });
    paidAt.current = null;
  };
  return (
    <section>
      <h3>{memberInvoice ? `Invoice ${memberInvoice.number}` : (purpose ?? 'Bill')}</h3>
      <p>
        Pay {money(open)} by {day(dueAt)}.
      </p>
      {payTo && (
        <p>
          To {payTo.holder}, {payTo.provider} {payTo.number}, with the reference {paymentReference} as the message.
        </p>
      )}
      {paymentNotice?.status === 'DISMISSED' && <p role="alert">The treasurer did not find your payment.</p>}
      {['OPEN', 'ENTERED'].includes(paymentNotice?.status ?? '') ? (
        <p role="status">You have reported your payment. The treasurer checks it.</p>
      ) : (
        <Form button="I have paid" action={report} />
      )}
    </section>
  );
}
