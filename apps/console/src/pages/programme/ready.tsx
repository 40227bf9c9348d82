import { Badge, Form, MenuForm, RowMenu, type WithChildren } from '../../components';
import { mayPlan } from './header';
import type { Activity, Cluster } from './query';
import { useMemberVisit, type MemberVisit } from '../../visit';

/** In a plan with more activities, the step is in each activity's menu. A planner's page has other buttons too. */
const mostButtons = (visit: MemberVisit): number => (mayPlan(visit) ? 2 : 5);

interface ReadyProps extends WithChildren {
  readonly cluster: Cluster;
  readonly activity: Activity;
}

/**
 * Shows how many members would take part in an activity. A viewer who acts for a member (`firm`) can instead say that
 * the member would take part, or take this back. The children are further entries of the activity's menu.
 */
export function Ready({
  cluster: { id: clusterId, readiness, plans },
  activity: { name: activity, status },
  children,
}: ReadyProps) {
  const visit = useMemberVisit();
  const { t, firm } = visit;
  const readyMembers = readiness.find((entry) => entry.activity === activity);
  if (status !== 'OPEN') return <RowMenu about={activity}>{children}</RowMenu>;
  const count = firm ? 0 : (readyMembers?.members ?? 0);
  const isReady = firm && readyMembers?.enterprises.some((enterprise) => enterprise?.id === firm.id);
  const values = { clusterId, activity, enterpriseId: firm?.id };
  const hasButton = firm && !isReady && (plans.at(-1)?.activities.length ?? 0) <= mostButtons(visit);
  return (
    <>
      {count > 0 && <Badge tone="good">{t('programme.readiness.count', { count })}</Badge>}
      {isReady && <Badge tone="good">{t('programme.readiness.stated')}</Badge>}
      {hasButton && (
        <Form mutation="stateReadiness" values={values} submit={t('programme.readiness.submit')} look="plain" />
      )}
      <RowMenu about={activity}>
        {children}
        {firm && !hasButton && (
          <MenuForm
            title={t(isReady ? 'programme.readiness.withdraw' : 'programme.readiness.submit')}
            mutation={isReady ? 'withdrawReadiness' : 'stateReadiness'}
            values={values}
            isDangerous={Boolean(isReady)}
          />
        )}
      </RowMenu>
    </>
  );
}
