import { graphql } from '../../api/graphql';
import { loadAll } from '../../api/all';
import type { PageContent } from '../../frame';
import { jointActionList } from '../../parts/joint-actions/list';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query ListConsortia($after: String) {
    consortia(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        phase
        stage
      }
    }
  }
`);

export async function consortiumList(visit: MemberVisit): Promise<PageContent> {
  const all = await loadAll(async (after) => (await visit.query(document, { after })).consortia);
  const rows = all.map((one) => ({
    ...one,
    stage: visit.t(`consortium.phases.${one.phase}`),
    isOver: ['CLOSED', 'CANCELLED', 'FAILED'].includes(one.stage),
  }));
  return jointActionList(visit, 'consortia', 'building', rows);
}
