// The pages of the cluster development programme. A cluster is a group of members with a plan of its own.
import { orThrow } from '@jointly/kernel';
import { AddButton, Badge, Columns, isOpened, isRefused, MenuLink, Stack } from '../../components';
import type { PageContent } from '../../frame';
import type { Page } from '../../page';
import { openFormByParameter } from '../../parts/corrections/former-address';
import { withHeader } from '../../parts/page-content';
import { NoCluster } from '../../parts/programme/followed-clusters';
import { searchedSupplier, WithSupplierSearch } from '../../parts/pickers/find-supplier';
import { loadPeople } from '../../parts/pickers/parties';
import { followsClusters, isCoordinator, type MemberVisit } from '../../visit';
import { overviewPage } from './all/overview';
import { selectionPage } from './all/selection';
import { Bodies } from './bodies';
import { Duties } from './duties';
import { firmsPage } from './firms';
import { ClusterHeader, mayPlan, type ChosenCluster } from './header';
import { hasIncompleteSums } from './incomplete-sums';
import { networkPage } from './network/page';
import { PlanTab } from './plan-tab';
import { progressPage } from './progress';
import { clustersDocument, programmeDocument, type ClusterProps, type Programme } from './query';
import { reportPage } from './report';
import { Stage } from './stage';
import { Study } from './study';
import { trainingPage } from './training';
import { Twins } from './twins';
import { readWholeNumber } from '../../address/parameters';

/** Chooses the page for a path below `/clusters`. Without a cluster's id, the first cluster is shown. */
export const clusters: Page = async (visit, clusterId, part, trainingId) => {
  const listing = await visit.query(clustersDocument);
  const allClusters = listing.clusters?.nodes ?? [];
  if (clusterId === 'all') return part === 'selection' ? selectionPage(visit, allClusters) : overviewPage(visit);

  if (!clusterId && allClusters.length === 0) return withHeader({ title: visit.t('programme.title') }, <NoCluster />);

  const followed = allClusters.filter(({ isFollowed }) => isFollowed);
  const offered = followsClusters(visit) && !visit.firm && followed.length > 0 ? followed : allClusters;
  const cluster = clusterId === undefined ? offered[0] : allClusters.find(({ id }) => id === clusterId);
  if (!cluster) return undefined;
  const chosenCluster: ChosenCluster = {
    ...cluster,
    others: offered.filter((candidate) => candidate !== cluster),
    // `clusterSelection` is null unless the viewer has a role over all clusters.
    seesAll: listing.clusterSelection !== null,
    hasIncompleteSums: await hasIncompleteSums(visit, cluster.id),
  };
  if (part === 'firms') return firmsPage(visit, chosenCluster);
  if (part === 'cycle') return progressPage(visit, chosenCluster);
  if (part === 'network') return networkPage(visit, chosenCluster);
  if (part === 'report') return reportPage(visit, chosenCluster);
  if (part === 'training') return trainingPage(visit, chosenCluster.id, trainingId);
  return clusterPage(visit, chosenCluster, part === 'organisation' ? 'organisation' : 'plan');
};

const asksForPlanForm = (visit: MemberVisit): boolean =>
  isOpened(visit, 'adoptClusterPlan') || isRefused(visit, { mutation: 'adoptClusterPlan' });

async function clusterPage(
  visit: MemberVisit,
  chosenCluster: ChosenCluster,
  tab: 'plan' | 'organisation',
): Promise<PageContent> {
  const { t, linkTo } = visit;
  const { id } = chosenCluster;
  openFormByParameter(visit, 'revise', 'adoptClusterPlan');
  const version = readWholeNumber(visit, 'version') || null;
  const data = await visit.query(programmeDocument, { id, version, supplier: searchedSupplier(visit) });
  const cluster = orThrow(data.cluster, 'the chosen cluster');
  // `declined` is null for viewers who may not see totals of all members.
  const seesTotals = cluster.declined !== null;
  const isPlanner = seesTotals && mayPlan(visit);
  const hasNetworks = Boolean(data.networks?.nodes.length);
  const headerLinks = (
    <>
      {(isCoordinator(visit) || hasNetworks) && (
        <MenuLink href={linkTo('people', 'networks')} label={t('people.networks.title')} />
      )}
      {isPlanner && <AddButton href={linkTo('clusters', id, 'training')}>{t('programme.training.record')}</AddButton>}
    </>
  );
  // The plan's form lists everybody who acts for a member, which can be thousands of people. So these people are loaded
  // only if the request is meant for that form.
  const showsPlanForm = isPlanner && tab === 'plan' && asksForPlanForm(visit);
  const people = showsPlanForm ? await loadPeople(visit) : undefined;
  const records = data.records?.nodes.filter(({ stage }) => stage === 'SETTLING' || stage === 'CLOSED') ?? [];
  const jointActions = [...(data.jointActions?.nodes ?? []), ...records];
  const badge = <Badge>{t(`code.${cluster.stage}`)}</Badge>;
  const body = (
    <>
      <ClusterHeader cluster={chosenCluster} badge={badge} actions={headerLinks} />
      {tab === 'organisation' ? (
        <OrganisationTab cluster={cluster} isPlanner={isPlanner} suppliers={data.suppliers} />
      ) : (
        <PlanTab cluster={cluster} isPlanner={isPlanner} actions={jointActions} version={version} people={people} />
      )}
    </>
  );
  return { title: t('programme.title'), body };
}

const OrganisationTab = ({ suppliers, ...props }: ClusterProps & Pick<Programme, 'suppliers'>) => (
  <Columns>
    <Stack>
      <Stage {...props.cluster} />
      <Study {...props} />
    </Stack>
    <Stack>
      <Bodies {...props} />
      <WithSupplierSearch of={suppliers} forms={['agreeOnDuty']}>
        <Duties {...props} suppliers={suppliers} />
      </WithSupplierSearch>
      <Twins {...props} />
    </Stack>
  </Columns>
);
