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

export const consortiumList = jointActionList('consortia', 'building', document, (consortium, { t }) => ({
  ...consortium,
  stage: t(`consortium.phases.${consortium.phase}`),
  isOver: ['CLOSED', 'CANCELLED', 'FAILED'].includes(consortium.stage),
  isCalledOff: consortium.phase === 'ABANDONED' && consortium.members === 0,
}));
