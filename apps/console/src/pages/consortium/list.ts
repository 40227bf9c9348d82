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

export const consortiumList = jointActionList('consortia', 'building', document, (one, { t }) => ({
  ...one,
  stage: t(`consortium.phases.${one.phase}`),
  isOver: ['CLOSED', 'CANCELLED', 'FAILED'].includes(one.stage),
  isCalledOff: one.phase === 'ABANDONED' && one.members === 0,
}));
