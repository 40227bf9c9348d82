import { graphql } from '../../api/graphql';
import { Input } from '../../components';
import { loadAll } from '../../api/all';
import type { MemberVisit } from '../../visit';
import type { Named } from './parties';

export type Clusters = readonly Named[];

interface Props {
  readonly label?: string;
  readonly of: Clusters;
  readonly value?: string | null | undefined;
}

/** The choice of a cluster. It is shown only if there are several. */
export const Cluster = ({ label, of: clusters, value }: Props) =>
  clusters.length > 1 ? <Input name="clusterId" label={label} options={clusters} value={value} /> : null;

const document = graphql(`
  query ClustersByName($after: String) {
    clusters(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
        sector
        territory
      }
    }
  }
`);

export const loadClusters = ({ query }: MemberVisit) =>
  loadAll(async (after) => (await query(document, { after })).clusters);
