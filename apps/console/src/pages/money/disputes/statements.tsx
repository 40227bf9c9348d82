import { Card, Notice, Timeline } from '../../../components';
import type { Dispute } from './query';
import { isCoordinator, useMemberVisit } from '../../../visit';

interface StatementsProps {
  readonly dispute: Dispute;
}

/**
 * Shows the status of a dispute, and a timeline with the proposed outcomes and the statements of the people involved.
 */
export function Statements({ dispute }: StatementsProps) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const { status, reason, endsAt, statements, outcomes } = dispute;
  // Without an amount or an excuse, the disputed item stays as it was.
  const describeResult = ({ amount, excused }: Dispute['outcomes'][number]): string =>
    [
      amount && t('dispute.correctedAmount', { amount: format.money(amount) }),
      excused && t('dispute.excused'),
      !amount && !excused && t('dispute.unchanged'),
    ]
      .filter(Boolean)
      .join('. ');
  const statementEntries = statements.map(({ saidAt, saidBy, statement, evidence }) => ({
    text: format.name(statement),
    at: saidAt,
    note: (
      <>
        {format.name(saidBy)} {evidence?.path && <a href={evidence.path}>{t('common.viewPaper')}</a>}
      </>
    ),
  }));
  const describeStatus = ({ status, proposedBy, decidedBy }: Dispute['outcomes'][number]): string => {
    const isDecidedByProposer = decidedBy && decidedBy.id === proposedBy?.id;
    const isWithdrawn = status === 'TURNED_DOWN' && isDecidedByProposer;
    return isWithdrawn ? t('dispute.outcomeWithdrawn') : t(`dispute.outcomes.${status}`);
  };
  const outcomeEntries = outcomes.map((outcome) => ({
    text: (
      <>
        <b>{describeResult(outcome)}</b> {outcome.grounds}
      </>
    ),
    note: `${format.name(outcome.proposedBy)}, ${describeStatus(outcome)}`,
  }));
  return (
    <Card
      title={t(`dispute.reasons.${reason}`)}
      note={t(`dispute.statuses.${status}`, { until: format.lastDay(endsAt) })}
    >
      {status === 'OPENED' && dispute.mediators.length === 0 && isCoordinator(visit) && (
        <Notice tone="bad">
          {t('dispute.noMediators')} <a href={linkTo('people')}>{t('people.officers.title')}</a>
        </Notice>
      )}
      <Timeline entries={[...statementEntries, ...outcomeEntries].reverse()} />
    </Card>
  );
}
