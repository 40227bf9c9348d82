// "I have paid": a member tells the treasurer of a payment that is not booked yet.
import { Card, FoldedForm, Form, Input, Notice, Stack } from '../../../components';
import type { Money } from '../../../texts/formatter';
import { useVisit } from '../../../visit';
import type { PaymentNotice } from './notice.query';
import { writePaper } from '../correct/checks';
import { TillField } from '../till';

interface Bill {
  readonly id: string;
  readonly name: string;
  readonly open: Money;
  readonly paymentNotice: PaymentNotice | null;
}

export function ReportPayments({ bills }: { readonly bills: readonly Bill[] }) {
  const { t } = useVisit();
  return (
    <Card title={t('money.notice.title')} note={t('money.notice.help')}>
      <Stack>
        {bills.map((bill) => (
          <ReportOfBill {...bill} />
        ))}
      </Stack>
    </Card>
  );
}

/** Shows the status of the member's report about one bill, with the forms that this status allows. */
function ReportOfBill(bill: Bill) {
  const { t, format } = useVisit();
  const { id: itemId, name, paymentNotice: notice } = bill;
  if (!notice || notice.status === 'CONFIRMED' || notice.status === 'WITHDRAWN') return <ReportForm {...bill} />;
  const values = { bill: name, amount: format.exact(notice.amount), reason: notice.reason ?? '' };
  const hasFailed = notice.status === 'DISMISSED' || notice.status === 'LAPSED';
  return (
    <>
      <Notice tone={hasFailed ? 'bad' : 'wait'}>{t(`money.notice.status.${notice.status}`, values)}</Notice>
      {hasFailed && <ReportForm {...bill} />}
      {notice.status === 'OPEN' && <CorrectForm itemId={itemId} notice={notice} />}
      {notice.status === 'OPEN' && (
        <Form
          mutation="withdrawPaymentNotice"
          values={{ itemId }}
          submit={t('mend.withdraw')}
          done={t('money.notice.withdrawn')}
          look="plain"
        />
      )}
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
    <FoldedForm
      mutation="reportPayment"
      title={t('mend.correct')}
      values={{ itemId, isCorrection: 'true', recordedPaper: writePaper(evidence) }}
      submit={t('money.correct.submit')}
      done={t('money.notice.doneAgain')}
    >
      <Input name="amount" currency={amount.currency} value={amount} expected={null} size={14} />
      <Input name="paidAt" day="start" value={paidAt} />
      <TillField name="through" value={through} />
      <Input name="reference" label={t('money.referenceIfAny')} value={reference} size={24} />
      <Input name="evidence" label={t('money.evidence.receipt')} hint={evidence && t('money.correct.keepsPaper')} />
    </FoldedForm>
  );
}

function ReportForm({ id: itemId, name, open: { amount, currency }, paymentNotice }: Bill) {
  const { t, format } = useVisit();
  return (
    <FoldedForm
      mutation="reportPayment"
      title={t('money.notice.iHavePaid', { bill: name, amount: format.exact({ amount, currency }) })}
      values={{ itemId }}
      submit={t('money.notice.submit')}
      done={t(paymentNotice ? 'money.notice.doneAgain' : 'money.notice.done')}
    >
      <Input name="amount" currency={currency} value={amount} size={14} />
      <Input name="paidAt" day="start" value={format.now} />
      <TillField name="through" />
      <Input name="reference" label={t('money.referenceIfAny')} size={24} />
      <Input name="evidence" label={t('money.evidence.receipt')} />
    </FoldedForm>
  );
}
