// What a development agent or the agency sees of its clusters on the home page.
import { difference, mapAsync } from 'es-toolkit';
import { orThrow } from '@jointly/kernel';
import { withQuery } from '../../address/with-query';
import { graphql } from '../../api/graphql';
import { Columns, Row, Stack, Task, TaskCard } from '../../components';
import { loadFollowedClusters, NoCluster, type FollowedCluster } from '../../parts/programme/followed-clusters';
import { IncompleteSums } from '../../parts/programme/incomplete-sums';
import { FirstToVisit, inactivityFields } from '../../parts/programme/members-to-visit';
import { quarterFields, QuarterFigures } from '../../parts/programme/quarter-figures';
import { QuarterRule } from '../../parts/programme/quarter-rule';
import { linkToReport } from '../../parts/programme/report-links';
import { usualYearsOfAgents } from '../../parts/results/usual-period';
import type { MemberVisit } from '../../visit';
import { planStateFields, PlanState } from './plan-state';

const document = graphql(
  `
    query ClusterAtHome($id: ID!, $last: Int!) {
      hasIncompleteSums(clusterId: $id)
      cluster(id: $id) {
        ...PlanStateFields
        quarters(last: $last) {
          ...QuarterFigures
        }
        inactivity {
          ...InactivityFields
        }
      }
    }
  `,
  [planStateFields, quarterFields, inactivityFields],
);

/** A cluster's figures are costly. Further clusters are links, which show one at a time. */
const maxShownClusters = 3;

export async function loadClusters(visit: MemberVisit) {
  const { t, linkTo } = visit;
  const { clusters, chosen } = await loadFollowedClusters(visit);
  if (clusters.length === 0) return <NoCluster />;
  const shownClusters = chosen ? [chosen] : clusters.slice(0, maxShownClusters);
  const furtherClusters = difference(clusters, shownClusters);
  return (
    <>
      <QuarterRule until={shownClusters.find(({ visibleUntil }) => visibleUntil)?.visibleUntil} />
      {await mapAsync(shownClusters, (cluster) => loadCluster(visit, cluster))}
      <TaskCard title={t('programme.otherClusters')} empty={false}>
        {furtherClusters.map(({ id, name }) => (
          <Task title={name} href={withQuery(linkTo(), { cluster: id })} />
        ))}
      </TaskCard>
    </>
  );
}

async function loadCluster(visit: MemberVisit, { id, name }: FollowedCluster) {
  const { t, query, linkTo } = visit;
  const data = await query(document, { id, last: 4 * usualYearsOfAgents });
  const cluster = orThrow(data.cluster, 'a followed cluster');
  const results = withQuery(linkTo('results'), { cluster: id });
  return (
    <>
      <div class="row ends">
        <h2>{name}</h2>
        <Row>
          <a href={linkTo('clusters', id, 'cycle')}>{t('programme.cycle.title')}</a>
          <a href={linkToReport(visit, cluster)}>{t('programme.report.title')}</a>
        </Row>
      </div>
      {data.hasIncompleteSums && <IncompleteSums />}
      <Stack>
        <QuarterFigures quarters={cluster.quarters ?? []} href={results} />
        <Columns leadsOnPhone>
          {cluster.inactivity ? (
            <>
              <FirstToVisit of={cluster.inactivity} href={`${results}#to-visit`} />
              <Stack>
                <PlanState of={cluster} />
              </Stack>
            </>
          ) : (
            <PlanState of={cluster} />
          )}
        </Columns>
      </Stack>
    </>
  );
}
