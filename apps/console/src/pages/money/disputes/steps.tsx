import { maySend } from '../../../api/mutations';
import { Card, Checkbox, Form, Input } from '../../../components';
import { useVisit, type Firm } from '../../../visit';
import { NextSteps } from '../../../parts/tasks/next-steps';
import type { Dispute } from './query';

/** The form with which a member disputes an item on its account, or a booking, a run or a sale of its own. */
export function DisputeForm({ firm, lineId }: { readonly firm: Firm; readonly lineId: string }) {
  const { t } = useVisit();
  return (
    <Card title={t('dispute.title')} note={t('dispute.help')}>
      <Form
        mutation="openDispute"
        values={{ lineId, enterpriseId: firm.id }}
        submit={t('dispute.submit', { firm: firm.name })}
      >
        <Input
          name="reason"
          label={t('common.reason')}
          options={t.labels('dispute.reasons', ['WRONG_FIGURE', 'NOT_AS_AGREED', 'NOT_AT_FAULT', 'NOT_OURS', 'OTHER'])}
        />
        <Input name="statement" type="textarea" />
        <Input name="evidence" />
      </Form>
    </Card>
  );
}

/**
 * Shows the forms for what the viewer can do in a dispute. A person who is not involved proposes the outcome. The other
 * side answers with a statement. The member that opened the dispute can withdraw it.
 */
export function Steps({ dispute }: { readonly dispute: Dispute }) {
  const { id, amount, status } = dispute;
  // Only the member that opened the dispute can withdraw it.
  const openedByViewer = maySend(dispute, 'withdrawDispute');
  // `steps` are shown as the next thing to do, and the steps in `also` are in the menu. It has all steps for the
  // member that opened the dispute, who waits for the others, and in a closed dispute.
  const isNothingDue = openedByViewer || (status !== 'OPENED' && status !== 'MEDIATION');
  const offeredSteps = (['proposeDisputeOutcome', 'addDisputeStatement', 'withdrawDispute'] as const).filter((step) =>
    maySend(dispute, step),
  );
  return (
    <NextSteps
      steps={isNothingDue ? [] : offeredSteps}
      also={isNothingDue ? offeredSteps : []}
      values={{ disputeId: id }}
      fieldsOf={(step) => {
        if (step === 'withdrawDispute') return null;
        return step === 'addDisputeStatement' ? <StatementFields /> : <OutcomeFields amount={amount} />;
      }}
    />
  );
}

function StatementFields() {
  return (
    <>
      <Input name="statement" type="textarea" />
      <Input name="evidence" />
    </>
  );
}

function OutcomeFields({ amount }: Pick<Dispute, 'amount'>) {
  const { t } = useVisit();
  return (
    <>
      {amount && (
        <Input
          name="amount"
          label={t('dispute.newAmount', { currency: amount.currency })}
          currency={amount.currency}
          expected={amount}
        />
      )}
      <Checkbox name="excused">{t('dispute.excused')}</Checkbox>
      <Input name="grounds" type="textarea" label={t('common.reason')} />
    </>
  );
}
