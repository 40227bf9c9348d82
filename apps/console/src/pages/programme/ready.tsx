import { Badge, Form, MenuForm, RowMenu } from '../../components';
import { mayPlan } from './header';
import type { Cluster } from './query';
import { useMemberVisit, type MemberVisit } from '../../visit';

/** In a plan with more activities, the step is in each activity's menu. A planner's page has other buttons too. */
const mostButtons = (visit: MemberVisit): number => (mayPlan(visit) ? 2 : 5);

interface ReadyProps {
  readonly cluster: Cluster;
  readonly activity: string;
}

/**
 * Shows how many members would take part in an activity. A viewer who acts for a member (`firm`) can instead say that
 * the member would take part, or take this back.
 */
export function Ready({ cluster: { id: clusterId, readiness, plans }, activity }: ReadyProps) {
  const visit = useMemberVisit();
  const { t, firm } = visit;
  const readyMembers = readiness.find((entry) => entry.activity === activity);
  if (!firm)
    return readyMembers?.members ? (
      <Badge tone="good">{t('programme.readiness.count', { count: readyMembers.members })}</Badge>
    ) : null;
  const isReady = readyMembers?.enterprises.some((enterprise) => enterprise?.id === firm.id);
  const values = { clusterId, activity, enterpriseId: firm.id };
  const hasButtons = (plans.at(-1)?.activities.length ?? 0) <= mostButtons(visit);
  if (!isReady && hasButtons)
    return <Form mutation="stateReadiness" values={values} submit={t('programme.readiness.submit')} look="plain" />;
  return (
    <>
      {isReady && <Badge tone="good">{t('programme.readiness.stated')}</Badge>}
      <RowMenu about={activity}>
        <MenuForm
          title={t(isReady ? 'programme.readiness.withdraw' : 'programme.readiness.submit')}
          mutation={isReady ? 'withdrawReadiness' : 'stateReadiness'}
          values={values}
          isDangerous={isReady}
        />
      </RowMenu>
    </>
  );
}
