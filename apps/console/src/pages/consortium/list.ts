import { graphql } from '../../api/graphql';
import { jointActionList } from '../../parts/joint-actions/list';

const document = graphql(`
  query ListConsortia($after: String) {
    list: consortia(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        phase
        stage
        members
      }
    }
  }
`);

/** The page with all consortia. A consortium that was abandoned without members is listed only for officers. */
export const consortiumList = jointActionList('consortia', 'building', document, (consortium, { t }) => ({
  ...consortium,
  stage: t(`consortium.phases.${consortium.phase}`),
  isOver: ['CLOSED', 'CANCELLED', 'FAILED'].includes(consortium.stage),
  isCalledOff: consortium.phase === 'ABANDONED' && consortium.members === 0,
}));
