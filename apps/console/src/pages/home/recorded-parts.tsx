// A member may get no messages, and would otherwise not learn that it can object to a record.
import { graphql } from '../../api/graphql';
import { Notice } from '../../components';
import { uses } from '../../components/shell/sections';
import type { Firm, MemberVisit } from '../../visit';

const document = graphql(`
  query LatestRecordedParts {
    recordedActions(first: 40) {
      nodes {
        phase
        splitBy
        parts {
          enterprise {
            id
          }
          answer
          objectionEndsAt
        }
      }
    }
  }
`);

/** One line, while the member can still object to an unanswered part in one of the latest records. */
export async function tellOfRecordedParts(visit: MemberVisit, firm: Firm) {
  const { t, format, linkAs } = visit;
  if (!uses(visit, 'recorded')) return null;
  const { recordedActions } = await visit.query(document);
  const mayObject = recordedActions?.nodes
    .flatMap(({ phase, splitBy, parts }) => (phase === 'RECORDED' && !splitBy ? parts : []))
    .filter(({ enterprise, answer }) => enterprise?.id === firm.id && answer === 'NONE')
    .some(({ objectionEndsAt }) => objectionEndsAt && objectionEndsAt > format.now);
  if (!mayObject) return null;
  return (
    <Notice>{t.rich('home.recordedParts', { a: (text) => <a href={linkAs(firm.id, 'recorded')}>{text}</a> })}</Notice>
  );
}
