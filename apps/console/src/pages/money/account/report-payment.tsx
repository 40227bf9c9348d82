// "I have paid": a member tells the treasurer of a payment that is not booked yet.
import { addressWithForm, Hidden, Input, MenuForm, Notice } from '../../../components';
import { add, sum } from '../../../parts/money/amounts';
import type { ToPay } from '../../../parts/money/to-pay.query';
import type { Money } from '../../../texts/formatter';
import { useVisit } from '../../../visit';
import { mostBillsInPayment, type PaymentNotice } from './notice.query';
import { writePaper } from '../correct/checks';
import { TillField } from '../till';

interface Bill {
  readonly id: string;
  readonly open: Money;
  readonly paymentNotice: PaymentNotice | null;
}

/** A payment can be reported unless the officers are busy with an earlier report. */
const mayReport = ({ paymentNotice: notice }: Bill): boolean =>
  notice?.status !== 'OPEN' && notice?.status !== 'ENTERED';

export function ReportLink(bill: Bill) {
  const visit = useVisit();
  if (!mayReport(bill)) return null;
  return (
    <a href={addressWithForm(visit, { form: 'reportPayment', row: bill.id })}>{visit.t('money.notice.iHavePaid')}</a>
  );
}

/** Says what became of the member's reports. All of them have the same outcome. */
export function ReportStatus({ name, bills }: { readonly name: string; readonly bills: readonly Bill[] }) {
  const { t, format } = useVisit();
  const [notice, ...others] = bills.flatMap(({ paymentNotice }) => paymentNotice ?? []);
  if (!notice || notice.status === 'CONFIRMED' || notice.status === 'WITHDRAWN') return null;
  const total = add(notice.amount, ...others.map(({ amount }) => amount));
  const values = { bill: name, amount: format.exact(total), reason: notice.reason ?? '' };
  const hasFailed = notice.status === 'DISMISSED' || notice.status === 'LAPSED';
  return <Notice tone={hasFailed ? 'bad' : 'wait'}>{t(`money.notice.status.${notice.status}`, values)}</Notice>;
}

/** The form that `ReportLink` opens, or the entries of a bill's menu that correct and withdraw the report. */
export function ReportForms(bill: Bill & { readonly isInMenu: boolean }) {
  const { t } = useVisit();
  const { id: itemId, paymentNotice: notice } = bill;
  if (mayReport(bill)) return <ReportForm {...bill} />;
  if (notice?.status !== 'OPEN') return null;
  return (
    <>
      <CorrectForm itemId={itemId} notice={notice} />
      <MenuForm
        title={t('money.notice.withdraw')}
        mutation="withdrawPaymentNotice"
        values={{ itemId }}
        submit={t('mend.withdraw')}
        done={t('money.notice.withdrawn')}
        isDangerous
      />
    </>
  );
}

/**
 * The form that corrects an open report. The hidden field `recordedPaper` keeps the receipt unless a new one is sent.
 */
function CorrectForm({ itemId, notice }: { readonly itemId: string; readonly notice: PaymentNotice }) {
  const { t } = useVisit();
  const { amount, evidence } = notice;
  return (
    <MenuForm
      mutation="reportPayment"
      title={t('money.notice.correct')}
      values={{ itemId, isCorrection: 'true', recordedPaper: writePaper(evidence) }}
      submit={t('money.correct.submit')}
      done={t('money.notice.doneAgain')}
    >
      <Input name="amount" currency={amount.currency} value={amount} expected={null} size={14} />
      <PaymentFields {...notice} />
    </MenuForm>
  );
}

function ReportForm({
  id: itemId,
  open: { amount, currency },
  paymentNotice,
  isInMenu,
}: Bill & { readonly isInMenu: boolean }) {
  const { t } = useVisit();
  return (
    <MenuForm
      mutation="reportPayment"
      title={t('money.notice.iHavePaid')}
      note={t('money.notice.help')}
      row={itemId}
      isLinkedElsewhere={!isInMenu}
      values={{ itemId }}
      submit={t('money.notice.submit')}
      done={t(paymentNotice ? 'money.notice.doneAgain' : 'money.notice.done')}
    >
      <Input name="amount" currency={currency} value={amount} size={14} />
      <PaymentFields />
    </MenuForm>
  );
}

/**
 * The form that reports one payment of all bills. It sends a report for each bill. Their common reference tells the
 * treasurer's page that they are one payment.
 */
export function ReportAllForm({ payment, bills }: { readonly payment: ToPay; readonly bills: readonly Bill[] }) {
  const { t, format } = useVisit();
  const { amount, reference } = payment;
  const isWholeAmount = bills.every(mayReport) && sum(bills.map(({ open }) => open))?.amount === amount.amount;
  if (!isWholeAmount || bills.length < 2 || bills.length > mostBillsInPayment) return null;
  // Each field `each..<row>.` becomes a request, together with the other fields. `else.` fills an empty reference.
  return (
    <MenuForm
      mutation="reportPayment"
      title={t('money.notice.paidAll', { amount: format.money(amount) })}
      note={t('money.notice.help')}
      button="plain"
      values={{ 'else.reference': reference, 'amount.currency': amount.currency }}
      submit={t('money.notice.submit')}
      done={t('money.notice.doneAgain')}
    >
      {bills.map(({ id, open }, row) => (
        <Hidden values={{ [`each..${row}.`]: `itemId=${id}&amount.amount=${format.typed(open.amount)}` }} />
      ))}
      <PaymentFields />
    </MenuForm>
  );
}

function PaymentFields({ paidAt, through, reference, evidence }: Partial<PaymentNotice>) {
  const { t, format } = useVisit();
  return (
    <>
      <Input name="paidAt" day="start" value={paidAt ?? format.now} />
      <TillField name="through" value={through} />
      <Input name="reference" label={t('money.referenceIfAny')} value={reference} size={24} />
      <Input name="evidence" label={t('money.evidence.receipt')} hint={evidence && t('money.correct.keepsPaper')} />
    </>
  );
}
