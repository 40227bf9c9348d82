import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Task, TaskCard } from '../../components';
import { joinWithCommas } from '../../texts/join';
import type { Taxed } from '../money/registered';
import { termsInWords } from './decisions';
import { useMemberVisit } from '../../visit';

export const rejectedPaperFields = graphql(`
  fragment RejectedPapers on JointAction {
    rejectedPapers {
      proposedAt
      reason
      enterprise {
        name
      }
      supplier {
        name
      }
      terms {
        field
        value
      }
    }
  }
`);

interface RejectedPapersProps {
  readonly of: ResultOf<typeof rejectedPaperFields> & Taxed;
}

/** Lists the entries from signed papers that a second person rejected, with the reasons, so that they can be redone. */
export function RejectedPapers({ of: { rejectedPapers, salesTax } }: RejectedPapersProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  if (rejectedPapers.length === 0) return null;
  return (
    <TaskCard title={t('approval.rejectedPapers')}>
      {rejectedPapers.map(({ proposedAt, reason, enterprise, supplier, terms }) => (
        <Task
          icon="cross"
          tone="bad"
          title={joinWithCommas(format.name(enterprise ?? supplier), termsInWords(visit, terms, { salesTax }))}
          note={joinWithCommas(format.day(proposedAt), reason)}
        />
      ))}
    </TaskCard>
  );
}
