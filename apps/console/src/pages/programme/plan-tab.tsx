// The first tab of a cluster's page: its plan, with the activities, the targets and the plan's other versions.
import { difference, unionBy } from 'es-toolkit';
import { withQuery } from '../../address/with-query';
import { Card, Columns, EmptyState, MenuStep, Notice, Stack, Task, TaskCard } from '../../components';
import type { Named } from '../../parts/pickers/parties';
import { lastMomentBefore } from '../../texts/moments';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { Activities } from './activities';
import { Figures } from './figures';
import type { Action, ClusterProps, Plan } from './query';
import { PlanRevisionForm } from './revise';
import { Targets } from './targets';

interface PlanTabProps extends ClusterProps {
  /** The cluster's joint actions. */
  readonly actions: readonly Action[];
  /** The version of the plan that the address names. It is null for the current plan. */
  readonly version: number | null;
  /** The people who can be named to report a target. They are loaded only if the plan's form is asked for. */
  readonly people: readonly Named[] | undefined;
}

export function PlanTab({ cluster, isPlanner, actions, version, people }: PlanTabProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { id, plans, targets, figures } = cluster;
  const showsCurrentPlan = version === null;
  const plan = showsCurrentPlan ? plans.at(-1) : plans.find((candidate) => candidate.version === version);
  const formTitle = chooseFormTitle(visit, plan, version);
  const otherPlans = plans.filter((candidate) => candidate !== plan);
  // There can be hundreds of records. Only the newest are shown, and those that the plan names.
  const olderRecords = actions.filter(({ __typename }) => __typename === 'RecordedAction').slice(5);
  const shownActions = unionBy(
    difference(actions, olderRecords),
    plan?.activities.flatMap((activity) => activity.actions) ?? [],
    (action) => action.id,
  );
  const isRounded = !cluster.isFollowed;
  const planStep = isPlanner && (
    <MenuStep name="adoptClusterPlan" title={formTitle} button={plan ? 'plain' : 'primary'} fit={people && Infinity}>
      <Card>
        <PlanRevisionForm clusterId={id} plan={plan} actions={actions} people={people ?? []} />
      </Card>
    </MenuStep>
  );
  return (
    <>
      {!showsCurrentPlan && plan && <Notice>{t('programme.earlierPlan', { day: format.day(plan.adoptedAt) })}</Notice>}
      {plan ? (
        <Card
          title={plan.vision}
          note={t('programme.period', {
            start: format.dayAndYear(plan.startsAt),
            end: format.dayAndYear(lastMomentBefore(plan.endsAt)),
          })}
          action={planStep}
        />
      ) : (
        <Card>
          <EmptyState icon="flag" title={t('programme.noPlan')} action={planStep}>
            {t('programme.about')}
          </EmptyState>
        </Card>
      )}
      <Columns>
        <Stack>
          <Activities isPlanner={isPlanner} cluster={cluster} plan={plan} actions={shownActions} />
        </Stack>
        <Stack>
          {plan && <Targets targets={plan.targets} results={targets} isRounded={isRounded} />}
          {showsCurrentPlan && <Figures clusterId={id} plan={plan} figures={isPlanner ? figures : null} />}
          {otherPlans.length > 0 && <OtherVersions clusterId={id} plans={otherPlans} />}
        </Stack>
      </Columns>
    </>
  );
}

/**
 * Chooses the title of the plan's form, which writes the first plan, adopts an earlier version again, or revises the
 * current one.
 */
function chooseFormTitle({ t }: MemberVisit, plan: Plan | undefined, version: number | null): string {
  if (!plan) return t('programme.plan.write');
  return t(version ? 'programme.plan.adoptAgain' : 'programme.plan.revise');
}

function OtherVersions({ clusterId, plans }: { readonly clusterId: string; readonly plans: readonly Plan[] }) {
  const { t, format, linkTo } = useMemberVisit();
  return (
    <TaskCard title={t('programme.versions')}>
      {plans.map(({ adoptedAt, version }) => (
        <Task
          title={t('programme.earlierPlan', { day: format.day(adoptedAt) })}
          href={withQuery(linkTo('clusters', clusterId), { version: String(version) })}
        />
      ))}
    </TaskCard>
  );
}
