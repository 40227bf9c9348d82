import { joinWithCommas } from '../../texts/join-with-commas';
import type { MemberVisit } from '../../visit';
import { WrongPaymentLink } from '../print/take-back';
import type { Payment } from './cash.query';

interface PaymentRowProps {
  readonly visit: MemberVisit;
  readonly payment: Payment;
  /** What takes the payment back, perhaps once another person has confirmed it. */
  readonly reversal: Payment | undefined;
}

/** A payment with its receipt, once another person has confirmed it, or why it does not count. */
export function PaymentRow({ visit, payment, reversal }: PaymentRowProps) {
  const { t, format } = visit;
  const { status, party, amount, paidAt, reason } = payment;
  const isTakenBack = reversal?.status === 'POSTED' && Number(amount.amount) === 0;
  return (
    <li>
      <span>
        {party?.name ?? t('common.erasedName')} {/* Nothing is left of the amount of a payment that was taken back. */}
        {isTakenBack ? <s>{format.exact(reversal.amount)}</s> : <b>{format.exact(amount)}</b>}
        <small>{format.day(paidAt!)}</small>
      </span>
      {status === 'ENTERED' && <small>{t('common.awaitingApproval')}</small>}
      {status === 'REJECTED' && <small>{joinWithCommas(t('dispute.outcomes.TURNED_DOWN'), reason)}</small>}
      {isTakenBack && <small>{t('money.entryKinds.REVERSAL')}</small>}
      {reversal?.status === 'ENTERED' && (
        <small>{joinWithCommas(t('money.reversal.title'), t('common.awaitingApproval'))}</small>
      )}
      {status === 'POSTED' && !isTakenBack && (
        <Receipt visit={visit} payment={payment} isWrong={reversal?.status === 'ENTERED'} />
      )}
    </li>
  );
}

/** The receipt, to print or to send, and a link to say that the payment is wrong. */
function Receipt({
  visit,
  payment: { id, party, amount, paidAt },
  isWrong,
}: Pick<PaymentRowProps, 'visit' | 'payment'> & { readonly isWrong: boolean }) {
  const { t, format, linkTo, address } = visit;
  const message = t('money.cash.receiptMessage', {
    who: party?.name ?? t('common.erasedName'),
    amount: format.money(amount),
    day: format.day(paidAt!),
  });
  if (isWrong) return null;
  return (
    <span>
      <a href={`${address.origin}${linkTo('print', 'receipt', id)}`}>{t('print.receiptTitle')}</a>{' '}
      <a href={`https://wa.me/?text=${encodeURIComponent(message)}`}>WhatsApp</a>{' '}
      <WrongPaymentLink visit={visit} id={id} />
    </span>
  );
}
