import { Badge, Card, Columns, EmptyState, LinkButton, Notice, Row, Stack, Task, TaskCard } from '../../components';
import type { Page } from '../../page';
import { isCoordinator, withParameter, useMemberVisit } from '../../visit';
import { parties, type Named } from '../../parts/pickers/parties';
import { FindSupplier, searchedSupplier } from '../../parts/pickers/find-supplier';
import { Activities } from './activities';
import { overviewPage } from './all/overview';
import { selectionPage } from './all/selection';
import { Bodies } from './bodies';
import { cycle } from './cycle';
import { Duties } from './duties';
import { Figures } from './figures';
import { firms } from './firms';
import { ClusterHeader, mayPlan } from './header';
import { clustersDocument, programmeDocument, type ClusterProps, type Programme } from './query';
import { report } from './report';
import { Revise } from './revise';
import { Stage } from './stage';
import { Study } from './study';
import { Targets } from './targets';
import { trainingPage } from './training';
import { Twins } from './twins';

interface Props extends ClusterProps {
  readonly data: Programme;
}

/**
 * The current plan, or the version that the address names. An earlier one can be adopted again. Without
 * `people`, a link leads to the form.
 */
function PlanTab({
  data,
  cluster,
  isPlanner,
  version,
  people,
}: Props & { readonly version: number | null; readonly people: readonly Named[] | undefined }) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const { id, plans, targets, figures, trainings } = cluster;
  const plan = version ? plans.find((one) => one.version === version) : plans.at(-1);
  const actions = data.jointActions?.nodes ?? [];
  const title = t(!plan ? 'programme.plan.write' : version ? 'programme.plan.adoptAgain' : 'programme.plan.revise');
  const others = plans.filter((one) => one !== plan);
  return (
    <>
      {version && plan && <Notice>{t('programme.earlierPlan', { day: format.day(plan.adoptedAt) })}</Notice>}
      <Card
        title={plan?.vision}
        note={plan && t('programme.period', { start: format.day(plan.startsAt), end: format.lastDay(plan.endsAt) })}
      >
        {!plan && (
          <EmptyState icon="flag" title={t('programme.noPlan')}>
            {t('programme.about')}
          </EmptyState>
        )}
        {people && <Revise title={title} clusterId={id} plan={plan} actions={actions} people={people} />}
        {isPlanner && !people && (
          <Row>
            <LinkButton href={withParameter(visit, 'revise', 'true')}>{title}</LinkButton>
          </Row>
        )}
      </Card>
      <Columns>
        <Stack>
          <Activities clusterId={id} cluster={cluster} plan={plan} actions={actions} trainings={trainings} />
        </Stack>
        <Stack>
          {plan && <Targets targets={plan.targets} results={targets} isRounded={cluster.declined === null} />}
          {version === null && <Figures clusterId={id} plan={plan} figures={isPlanner ? figures : null} />}
          {others.length > 0 && (
            <TaskCard title={t('programme.versions')}>
              {others.map((one) => (
                <Task
                  title={t('programme.earlierPlan', { day: format.day(one.adoptedAt) })}
                  href={`${linkTo('clusters', id).split('?')[0]}?version=${one.version}`}
                />
              ))}
            </TaskCard>
          )}
        </Stack>
      </Columns>
    </>
  );
}

const OrganisationTab = ({ data: { suppliers }, ...props }: Props) => (
  <Columns>
    <Stack>
      <Stage {...props.cluster} />
      <Study {...props} />
    </Stack>
    <Stack>
      <Bodies {...props} />
      {props.isPlanner && <FindSupplier of={suppliers} />}
      <Duties {...props} suppliers={suppliers} />
      <Twins {...props} />
    </Stack>
  </Columns>
);

/** `/clusters/…`: what a cluster wants to reach, how far it is, and who does what for it. */
export const clusters: Page = async (visit, askedId, part, trainingId) => {
  const { t, linkTo, address } = visit;
  const listed = await visit.query(clustersDocument);
  const all = listed.clusters?.nodes ?? [];
  if (askedId === 'all') return part === 'selection' ? selectionPage(visit, all) : overviewPage(visit);
  const found = askedId === undefined ? all[0] : all.find((one) => one.id === askedId);
  if (!found) return undefined;
  const { id } = found;
  const cluster = { ...found, others: all.filter((one) => one !== found), seesAll: listed.clusterSelection !== null };
  if (part === 'firms') return firms(visit, cluster);
  if (part === 'cycle') return cycle(visit, cluster);
  if (part === 'report') return report(visit, cluster);
  if (part === 'training') return trainingPage(visit, id, trainingId);
  const version = Number(address.searchParams.get('version')) || null;
  const data = await visit.query(programmeDocument, { id, version, supplier: searchedSupplier(visit) });
  // `declined` is null for viewers who may not see totals of all members.
  const seesTotals = data.cluster!.declined !== null;
  const props = { data, cluster: data.cluster!, isPlanner: seesTotals && mayPlan(visit) };
  const actions = (
    <>
      {(isCoordinator(visit) || Boolean(data.networks?.nodes.length)) && (
        <LinkButton href={linkTo('people', 'networks')}>{t('people.networks.title')}</LinkButton>
      )}
      {props.isPlanner && (
        <LinkButton href={linkTo('clusters', id, 'training')} icon="add">
          {t('programme.training.record')}
        </LinkButton>
      )}
    </>
  );
  // The form offers everybody who acts for a member, which can be thousands. So it is loaded only on request, or if
  // there is no plan yet.
  const wantsForm = address.searchParams.has('revise') || data.cluster!.plans.length === 0;
  const hasForm = props.isPlanner && part !== 'organisation' && wantsForm;
  const people = hasForm ? await parties['custodians']!(visit) : undefined;
  const badge = <Badge>{t(`code.${data.cluster!.stage}`)}</Badge>;
  const body = (
    <>
      <ClusterHeader cluster={cluster} seesTotals={seesTotals} badge={badge} actions={actions} />
      {part === 'organisation' ? (
        <OrganisationTab {...props} />
      ) : (
        <PlanTab {...props} version={version} people={people} />
      )}
    </>
  );
  return { title: t('programme.title'), body };
};
