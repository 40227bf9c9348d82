import type { MemberVisit } from '../../visit';
import type { Dispute } from './query';

interface StatementsProps {
  readonly visit: MemberVisit;
  readonly dispute: Dispute;
}

/** The status of a dispute, and all statements, the oldest first. */
export function Statements({ visit, dispute }: StatementsProps) {
  const { t, format, linkTo, who } = visit;
  const { status, reason, endsAt, statements, outcomes } = dispute;
  // Without an amount or an excuse, the disputed item stays as it was.
  const result = ({ amount, excused }: Dispute['outcomes'][number]): string =>
    [
      amount && t('dispute.correctedAmount', { amount: format.money(amount) }),
      excused && t('dispute.excused'),
      !amount && !excused && t('dispute.unchanged'),
    ]
      .filter(Boolean)
      .join('. ');
  return (
    <section>
      <h2>{t(`dispute.reasons.${reason}`)}</h2>
      <p>{t(`dispute.statuses.${status}`, { until: format.lastDay(endsAt) })}</p>
      {status === 'OPENED' && dispute.mediators.length === 0 && who.me?.roles.includes('COORDINATOR') && (
        <p class="alert">
          {t('dispute.noMediators')} <a href={linkTo('people')}>{t('people.title')}</a>
        </p>
      )}
      <ul class="rows">
        {statements.map(({ saidAt, saidBy, statement, evidence }) => (
          <li class="item">
            <span class="wide">
              {statement ?? t('common.erasedName')}
              <small>
                {saidBy?.name ?? t('common.erasedName')}, {format.day(saidAt)}{' '}
                {evidence?.path && <a href={evidence.path}>{t('approval.viewPaper')}</a>}
              </small>
            </span>
          </li>
        ))}
        {outcomes.map((outcome) => (
          <li class="item">
            <span class="wide">
              <b>{result(outcome)}</b>
              <br />
              {outcome.grounds}
              <small>
                {outcome.proposedBy?.name ?? t('common.erasedName')}, {t(`dispute.outcomes.${outcome.status}`)}
              </small>
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
