import type { ResultOf } from 'gql.tada';
import { graphql } from '../api/graphql';
import { joinWithCommas } from '../texts/join-with-commas';
import type { MemberVisit } from '../visit';
import { termsInWords } from './decisions';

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
  readonly visit: MemberVisit;
  readonly of: ResultOf<typeof rejectedPaperFields>;
}

/** What was recorded from signed papers and a second person rejected, with the reason, so that it is recorded again. */
export function RejectedPapers({ visit, of: { rejectedPapers } }: RejectedPapersProps) {
  const { t, format } = visit;
  if (rejectedPapers.length === 0) return null;
  return (
    <section>
      <h2>{t('approval.rejectedPapers')}</h2>
      <ul class="rows">
        {rejectedPapers.map(({ proposedAt, reason, enterprise, supplier, terms }) => (
          <li>
            <span>
              {joinWithCommas((enterprise ?? supplier)?.name ?? t('common.erasedName'), termsInWords(visit, terms))}
              <small>{joinWithCommas(format.day(proposedAt), reason)}</small>
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
