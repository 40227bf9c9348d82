// A member's own part in a record, which it can confirm or object to.
// A record is a joint action that was entered after it happened. It has the phase RECORDED once it is approved. It is a
// split if a member (`splitBy`) entered it to share an expense.
import { omit } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { Button, Card, Facts, Input, MenuForm, MutationForm, Notice, RestsOn, Row } from '../../components';
import { writeValue } from '../../components/table/columns';
import { isAboveZero } from '../../parts/money/amounts';
import { listUses } from '../../parts/records/uses';
import { useVisit } from '../../visit';
import { answerTones, findOutlay, getQuantity, isRepaidToPayer, nameQuantity } from './figures';
import type { Part, RecordProps } from './query';
import { ShareAdjustments } from '../../parts/splits/share-adjustments';
import { SharedReceipt } from '../../parts/splits/shared-receipt';

type PartProps = RecordProps & { readonly part: Part };

export function OwnPart({ record, part }: PartProps) {
  const visit = useVisit();
  const { t, format } = visit;
  return (
    <Card title={t('recorded.page.yourPart')}>
      <Facts
        of={[
          !record.splitBy && [nameQuantity(visit, record), writeValue(getQuantity(record, part.quantity), format)],
          [t('common.date'), listUses(visit, record, part)],
          [t('recorded.page.cost', { kind: record.kind }), part.amount],
          [t('recorded.page.fee', { kind: record.kind }), part.fee],
          isAboveZero(part.tax) && [t('recorded.page.tax'), part.tax],
          isAboveZero(part.subsidy) && [t('recorded.page.grant'), part.subsidy],
          [t('recorded.page.alone'), part.alone],
          [t('recorded.payers.youPaid'), findOutlay(record, part.enterprise?.id)],
        ]}
      />
      <ShareAdjustments of={record} />
      {record.splitBy && record.splitBy !== part.enterprise?.id && <SharedReceipt of={record} />}
      {record.phase === 'RECORDED' && <Answer record={record} part={part} />}
    </Card>
  );
}

/** An officers' record counts unless the member objects. A split counts only if it confirms. */
function AnswerSoFar({ record, part, mayObject }: PartProps & { readonly mayObject: boolean }) {
  const { t, format } = useVisit();
  const { splitBy } = record;
  const { answer, objection, objectionEndsAt } = part;
  if (answer === 'CONFIRMED') return <Notice tone="good">{t('recorded.ownAnswers.CONFIRMED')}</Notice>;
  if (answer !== 'NONE')
    return (
      <Notice tone={answerTones[answer]}>
        {splitBy ? t(`split.ownAnswers.${answer}`) : t(`recorded.ownAnswers.${answer}`)}{' '}
        {objection && <q>{objection}</q>}
      </Notice>
    );
  if (splitBy) return <p>{t(part.hasConfirmedDebt ? 'split.confirmAgain' : 'split.ownAnswers.NONE')}</p>;
  if (!mayObject || !objectionEndsAt) return null;
  const isDebtor = record.memberDebts?.some(({ debtor }) => debtor?.id === part.enterprise?.id);
  const request = isRepaidToPayer(record) && isDebtor ? 'memberDebts.pleaseConfirm' : 'recorded.page.objectionEndsAt';
  return <p>{t(request, { day: format.deadline(objectionEndsAt) })}</p>;
}

function Answer({ record, part }: PartProps) {
  const { t } = useVisit();
  const { answer, enterprise, hasConfirmedDebt, ...figures } = omit(part, ['objection', 'objectionEndsAt']);
  const values = { recordId: record.id, enterpriseId: enterprise?.id };
  const mayObject = answer !== 'OBJECTED' && maySend(record, 'objectToRecordedAction');
  const isUnanswered = answer === 'NONE';
  // Once a member has confirmed its debt to the payer, an objection does not end that debt.
  const staysOwed = hasConfirmedDebt && record.memberDebts?.some(({ debtor }) => debtor?.id === enterprise?.id);
  return (
    <>
      <AnswerSoFar record={record} part={part} mayObject={mayObject} />
      {staysOwed && answer === 'OBJECTED' && <p>{t('memberDebts.staysOwed')}</p>}
      <Row>
        {answer !== 'CONFIRMED' && maySend(record, 'confirmRecordedAction') && (
          <MutationForm mutation="confirmRecordedAction" values={values}>
            <RestsOn
              facts={[figures, record.settlement, record.happenedAt, record.payingMembers, record.title, record.payTo]}
            />
            <Button look={isUnanswered ? 'primary' : undefined}>
              {t(answer === 'OBJECTED' ? 'recorded.page.confirmAfterAll' : 'recorded.page.confirm')}
            </Button>
          </MutationForm>
        )}
        {mayObject && (
          <MenuForm
            title={t('recorded.page.object')}
            note={
              record.splitBy ? t('split.objectHelp') : t('recorded.page.objectHelp', { settlement: record.settlement })
            }
            mutation="objectToRecordedAction"
            values={{ ...values, ...(record.splitBy && { isForPayer: 'true' }) }}
            done={record.splitBy ? t('split.objectionSent') : undefined}
            button={isUnanswered ? 'plain' : undefined}
          >
            <Input name="reason" label={t('recorded.page.whatIsWrong')} />
          </MenuForm>
        )}
      </Row>
    </>
  );
}
