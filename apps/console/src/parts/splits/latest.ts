// A split is an expense that one member paid and shares with others. It is stored as a recorded purchase, whose
// `splitBy` names that member.
import { graphql, type ResultRow } from '../../api/graphql';
import { uses } from '../../components/shell/sections';
import type { Firm, MemberVisit } from '../../visit';

const document = graphql(`
  query LatestSplits($firm: ID!) {
    recordedActions(first: 40, kind: PURCHASE, enterpriseId: $firm) {
      nodes {
        id
        title
        phase
        enteredAt
        payTo
        splitBy
        parts {
          enterprise {
            id
            name
          }
          answer
          objectedToPayerAt
        }
      }
    }
  }
`);
export type LatestSplit = ResultRow<typeof document, 'recordedActions'>;

/**
 * `own` has the splits that the firm entered. `shared` has the approved splits of others, each with the firm's part.
 */
export async function loadLatestSplits(visit: MemberVisit, firm: Firm) {
  const data = uses(visit, 'recorded') ? await visit.query(document, { firm: firm.id }) : undefined;
  const records = data?.recordedActions?.nodes ?? [];
  const own = records.filter(({ splitBy }) => splitBy === firm.id);
  const shared = records.flatMap((split) => {
    const isOfOtherMember = split.splitBy && split.splitBy !== firm.id && split.phase === 'RECORDED';
    const part = isOfOtherMember && split.parts.find(({ enterprise }) => enterprise?.id === firm.id);
    return part ? [{ split, part }] : [];
  });
  return { own, shared };
}
export type LatestSplits = Awaited<ReturnType<typeof loadLatestSplits>>;
