import { graphql } from '../../api/graphql';
import { jointActionList, toListRow } from '../../parts/joint-actions/list';
import { saleProgress } from './stage';

const document = graphql(`
  query ListSales($after: String) {
    list: jointSales(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        phase
        openedAt
        dueAt
      }
    }
  }
`);

export const saleList = jointActionList('sales', 'tag', document, (one, visit) => ({
  ...toListRow(visit, one, saleProgress(one, visit)),
  isCalledOff: one.phase === 'CANCELLED',
}));
