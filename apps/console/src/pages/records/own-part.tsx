// A member's own part in a record, which it can confirm or object to.
import { maySend } from '../../api/mutations';
import { Button, Card, Facts, Input, MenuForm, MutationForm, Notice, RestsOn, Row } from '../../components';
import { writeValue } from '../../components/table/columns';
import { isAboveZero } from '../../parts/money/amounts';
import { listUses } from '../../parts/records/uses';
import { useVisit } from '../../visit';
import { answerTones, findOutlay, getQuantity, nameQuantity } from './figures';
import type { Part, RecordProps } from './query';

type PartProps = RecordProps & { readonly part: Part };

export function OwnPart({ record, part }: PartProps) {
  const visit = useVisit();
  const { t, format } = visit;
  return (
    <Card title={t('recorded.page.yourPart')}>
      <Facts
        of={[
          [nameQuantity(visit, record), writeValue(getQuantity(record, part.quantity), format)],
          [t('common.date'), listUses(visit, record, part)],
          [t('recorded.page.cost', { kind: record.kind }), part.amount],
          [t('recorded.page.fee', { kind: record.kind }), part.fee],
          isAboveZero(part.tax) && [t('recorded.page.tax'), part.tax],
          isAboveZero(part.subsidy) && [t('recorded.page.grant'), part.subsidy],
          [t('recorded.page.alone'), part.alone],
          [t('recorded.payers.youPaid'), findOutlay(record, part.enterprise?.id)],
        ]}
      />
      {record.phase === 'RECORDED' && <Answer record={record} part={part} />}
    </Card>
  );
}

function Answer({ record, part }: PartProps) {
  const { t, format } = useVisit();
  const { answer, objection, objectionEndsAt, enterprise, ...figures } = part;
  const values = { recordId: record.id, enterpriseId: enterprise?.id };
  const mayObject = answer !== 'OBJECTED' && maySend(record, 'objectToRecordedAction');
  const isUnanswered = answer === 'NONE';
  return (
    <>
      {isUnanswered ? (
        mayObject &&
        objectionEndsAt && <p>{t('recorded.page.objectionEndsAt', { day: format.deadline(objectionEndsAt) })}</p>
      ) : (
        <Notice tone={answerTones[answer]}>
          {t(`recorded.ownAnswers.${answer}`)} {answer !== 'CONFIRMED' && objection && <q>{objection}</q>}
        </Notice>
      )}
      <Row>
        {answer !== 'CONFIRMED' && maySend(record, 'confirmRecordedAction') && (
          <MutationForm mutation="confirmRecordedAction" values={values}>
            <RestsOn facts={[figures, record.settlement, record.happenedAt, record.payingMembers]} />
            <Button look={isUnanswered ? 'primary' : undefined}>
              {t(answer === 'OBJECTED' ? 'recorded.page.confirmAfterAll' : 'recorded.page.confirm')}
            </Button>
          </MutationForm>
        )}
        {mayObject && (
          <MenuForm
            title={t('recorded.page.object')}
            note={t('recorded.page.objectHelp', { settlement: record.settlement })}
            mutation="objectToRecordedAction"
            values={values}
            button={isUnanswered ? 'plain' : undefined}
          >
            <Input name="reason" label={t('recorded.page.whatIsWrong')} />
          </MenuForm>
        )}
      </Row>
    </>
  );
}
