// The clusters that a development agent or the agency follows.
import { readChoice } from '../../address/parameters';
import { graphql, type ResultRow } from '../../api/graphql';
import { Card, EmptyState } from '../../components';
import { useVisit, type MemberVisit } from '../../visit';

const document = graphql(`
  query FollowedClusters {
    clusters(first: 100) {
      nodes {
        id
        name
        isFollowed
        visibleUntil: visiblePeriodEndsAt
      }
    }
  }
`);

export type FollowedCluster = ResultRow<typeof document, 'clusters'>;

/** Loads the viewer's clusters, and finds the one that the address names. */
export async function loadFollowedClusters(visit: MemberVisit) {
  const clusters = (await visit.query(document)).clusters?.nodes.filter(({ isFollowed }) => isFollowed) ?? [];
  const ids = clusters.map(({ id }) => id);
  const chosenId = readChoice(visit, 'cluster', ids);
  return { clusters, chosen: clusters.find(({ id }) => id === chosenId) };
}

export function NoCluster() {
  const { t } = useVisit();
  return (
    <Card>
      <EmptyState icon="flag" title={t('agent.noCluster')}>
        {t('agent.noClusterHelp')}
      </EmptyState>
    </Card>
  );
}
