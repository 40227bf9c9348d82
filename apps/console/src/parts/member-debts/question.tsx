// The card that asks a member to confirm its share of what another member paid, or to object. The member owes the share
// only once it has confirmed. No message reminds it of that, so this task gets a card and not just a line.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Button, Card, Input, MenuForm, MutationForm, RestsOn, Row } from '../../components';
import { useMemberVisit, type Firm, type MemberVisit } from '../../visit';
import { moneyFields } from '../joint-actions/summary';
import { add, sum } from '../money/amounts';
import { loadOwnTasks } from '../tasks/own';
import { debtFields, isUnconfirmed, sayWhatConfirmingAdds } from './debt';
import { adjustmentFields, ShareAdjustments } from '../splits/share-adjustments';
import { SharedReceipt, sharedReceiptFields } from '../splits/shared-receipt';

const document = graphql(
  `
    query ShareToConfirm($id: ID!, $firm: ID!) {
      recordedAction(id: $id) {
        id
        title
        happenedAt
        splitBy
        settlement
        ...AdjustmentFields
        ...SharedReceiptFields
        parts {
          enterprise {
            id
          }
          amount {
            ...MoneyFields
          }
          tax {
            ...MoneyFields
          }
        }
        memberDebts(enterpriseId: $firm) {
          ...MemberDebtFields
        }
      }
    }
  `,
  [adjustmentFields, debtFields, moneyFields, sharedReceiptFields],
);

/** It asks about one record at a time. The member's tasks list the others. */
export async function loadShareQuestion(visit: MemberVisit, firm: Firm) {
  const { waiting } = await loadOwnTasks(visit);
  const task = waiting.find(
    ({ command, enterprise }) => command === 'confirmRecordedAction' && enterprise?.id === firm.id,
  );
  if (!task?.subject) return undefined;
  const { recordedAction: record } = await visit.query(document, { id: task.subject.id, firm: firm.id });
  return record ? { task, card: <ShareQuestion record={record} firm={firm} /> } : undefined;
}

interface Props {
  readonly record: NonNullable<ResultOf<typeof document>['recordedAction']>;
  readonly firm: Firm;
}

function ShareQuestion({ record, firm }: Props) {
  const visit = useMemberVisit();
  const { t, format, linkAs } = visit;
  const { id, title, happenedAt, splitBy, settlement } = record;
  const part = record.parts.find(({ enterprise }) => enterprise?.id === firm.id);
  if (!part) return null;
  const debts = record.memberDebts?.filter((debt) => debt.debtor?.id === firm.id && isUnconfirmed(debt)) ?? [];
  const share = add(part.amount, part.tax);
  const amount = format.money(sum(debts.map(({ unconfirmed }) => unconfirmed)) ?? share);
  const values = { recordId: id, enterpriseId: firm.id };
  const href = linkAs(firm.id, 'recorded', id);
  return (
    <Card title={<a href={href}>{title}</a>} note={format.day(happenedAt)}>
      {debts.map((debt) => (
        <p>{sayWhatConfirmingAdds(visit, debt)}</p>
      ))}
      <ShareAdjustments of={record} />
      {splitBy && <SharedReceipt of={record} />}
      {debts.length === 0 && <p>{t('memberDebts.addsNothing', { amount })}</p>}
      {debts.length === 0 && record.payTo && <p>{t('split.checkAccount', { payTo: record.payTo })}</p>}
      <MutationForm
        mutation="confirmRecordedAction"
        values={values}
        then={href}
        done={t('recorded.ownAnswers.CONFIRMED')}
      >
        {/* The form is refused if these facts have changed since the page was shown. */}
        <RestsOn
          facts={[
            id,
            share,
            happenedAt,
            debts.map(({ creditor, unconfirmed }) => [creditor, unconfirmed]),
            title,
            record.payTo,
          ]}
        />
        <Row>
          <Button look="primary">{t('split.home.confirm', { amount })}</Button>
          <MenuForm
            title={t('recorded.page.object')}
            heading={title}
            note={splitBy ? t('split.objectHelp') : t('recorded.page.objectHelp', { settlement })}
            mutation="objectToRecordedAction"
            values={{ ...values, ...(splitBy && { isForPayer: 'true' }) }}
            done={splitBy ? t('split.objectionSent') : undefined}
            button="plain"
          >
            <Input name="reason" label={t('recorded.page.whatIsWrong')} />
          </MenuForm>
        </Row>
      </MutationForm>
    </Card>
  );
}
