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

/** The page with all joint sales. A cancelled sale is listed only for officers. */
export const saleList = jointActionList('sales', 'tag', document, (sale, visit) => ({
  ...toListRow(visit, sale, saleProgress(sale, visit)),
  isCalledOff: sale.phase === 'CANCELLED',
}));
