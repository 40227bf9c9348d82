// "I have paid": a member tells the treasurer of a payment that is not booked yet.
import { addressWithForm, Input, MenuForm, Notice } from '../../../components';
import type { Money } from '../../../texts/formatter';
import { useVisit } from '../../../visit';
import type { PaymentNotice } from './notice.query';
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

/** Says what became of the member's report about one bill. */
export function ReportStatus({ name, paymentNotice: notice }: Bill & { readonly name: string }) {
  const { t, format } = useVisit();
  if (!notice || notice.status === 'CONFIRMED' || notice.status === 'WITHDRAWN') return null;
  const values = { bill: name, amount: format.exact(notice.amount), reason: notice.reason ?? '' };
  const hasFailed = notice.status === 'DISMISSED' || notice.status === 'LAPSED';
  return <Notice tone={hasFailed ? 'bad' : 'wait'}>{t(`money.notice.status.${notice.status}`, values)}</Notice>;
}

/** The form that `ReportLink` opens, or the entries of a bill's menu that correct and withdraw the report. */
export function ReportForms(bill: Bill) {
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
  const { amount, paidAt, through, reference, evidence } = notice;
  return (
    <MenuForm
      mutation="reportPayment"
      title={t('money.notice.correct')}
      values={{ itemId, isCorrection: 'true', recordedPaper: writePaper(evidence) }}
      submit={t('money.correct.submit')}
      done={t('money.notice.doneAgain')}
    >
      <Input name="amount" currency={amount.currency} value={amount} expected={null} size={14} />
      <Input name="paidAt" day="start" value={paidAt} />
      <TillField name="through" value={through} />
      <Input name="reference" label={t('money.referenceIfAny')} value={reference} size={24} />
      <Input name="evidence" label={t('money.evidence.receipt')} hint={evidence && t('money.correct.keepsPaper')} />
    </MenuForm>
  );
}

function ReportForm({ id: itemId, open: { amount, currency }, paymentNotice }: Bill) {
  const { t, format } = useVisit();
  return (
    <MenuForm
      mutation="reportPayment"
      title={t('money.notice.iHavePaid')}
      note={t('money.notice.help')}
      row={itemId}
      isLinkedElsewhere
      values={{ itemId }}
      submit={t('money.notice.submit')}
      done={t(paymentNotice ? 'money.notice.doneAgain' : 'money.notice.done')}
    >
      <Input name="amount" currency={currency} value={amount} size={14} />
      <Input name="paidAt" day="start" value={format.now} />
      <TillField name="through" />
      <Input name="reference" label={t('money.referenceIfAny')} size={24} />
      <Input name="evidence" label={t('money.evidence.receipt')} />
    </MenuForm>
  );
}
