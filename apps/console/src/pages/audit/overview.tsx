// The first page of an audit: what the permit covers, and the steps of an audit in their order.
import { withQuery } from '../../address/with-query';
import { Card, Facts, Task, TaskCard } from '../../components';
import { lastMomentBefore } from '../../texts/moments';
import { useMemberVisit } from '../../visit';
import { inAuditFrame, isOpenTo, type Access, type AuditPage } from './frame';
import { getUsualDays } from './review';

// A permit has an `actionCount` if it is limited to some joint actions. It then does not cover the books.

const steps = ['review', 'findings', 'savings', 'history', 'recompute', 'replay', 'export', 'report'] as const;

export const overview: AuditPage = (visit) => {
  const { t, linkTo, access } = visit;
  const coversBooks = !access.actionCount;
  return inAuditFrame(
    visit,
    { tab: 'overview', title: t('audit.title') },
    <>
      <Card title={t('audit.permit.title')}>
        <Scope {...access} />
        {access.end && (
          <p>{t(access.coversLateEntries ? 'audit.permit.withLateEntries' : 'audit.permit.withoutLateEntries')}</p>
        )}
        {!coversBooks && <p>{t('audit.permit.noBooks')}</p>}
      </Card>
      <TaskCard title={t('audit.steps.title')}>
        {coversBooks && (
          <Task
            title={t('audit.steps.books')}
            note={t('audit.about.books')}
            href={withQuery(linkTo('money'), getUsualDays(visit))}
          />
        )}
        {steps
          .filter((step) => isOpenTo(access, step))
          .map((step) => (
            <Task title={t(`audit.steps.${step}`)} note={t(`audit.about.${step}`)} href={linkTo('audit', step)} />
          ))}
      </TaskCard>
    </>,
  );
};

/** Shows the period and the number of joint actions that a permit covers. */
export function Scope({ start, end, actionCount }: Pick<Access, 'start' | 'end' | 'actionCount'>) {
  const { t, format } = useMemberVisit();
  return (
    <Facts
      of={[
        [t('audit.permit.from'), start ? format.dayAndYear(start) : t('audit.permit.founding')],
        [t('audit.permit.to'), format.dayAndYear(end ? lastMomentBefore(end) : format.now)],
        [t('audit.permit.actions'), actionCount ?? t('audit.permit.all')],
      ]}
    />
  );
}
