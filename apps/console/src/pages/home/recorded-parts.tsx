// A member may get no messages, and would otherwise not learn that it can object to a record.
import { graphql } from '../../api/graphql';
import { Notice } from '../../components';
import { uses } from '../../components/shell/sections';
import type { Waiting } from '../../parts/tasks/to-do.query';
import { isClosed, type Firm, type MemberVisit } from '../../visit';

const document = graphql(`
  query LatestRecordedParts($firm: ID!) {
    recordedActions(first: 40, enterpriseId: $firm) {
      nodes {
        id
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
export async function loadRecordedPartsNotice(visit: MemberVisit, firm: Firm, tasks: readonly Waiting[]) {
  const { t, format, linkAs } = visit;
  if (!uses(visit, 'recorded') || isClosed(visit)) return null;
  const { recordedActions } = await visit.query(document, { firm: firm.id });
  const unanswered = (recordedActions?.nodes ?? [])
    .filter(({ phase, splitBy }) => phase === 'RECORDED' && !splitBy)
    .filter(({ id }) => !tasks.some(({ subject }) => subject?.id === id))
    .filter(({ parts }) => {
      const part = parts.find(({ enterprise }) => enterprise?.id === firm.id);
      return part?.answer === 'NONE' && part.objectionEndsAt && part.objectionEndsAt > format.now;
    });
  if (unanswered.length === 0) return null;
  return (
    <Notice>{t.rich('home.recordedParts', { a: (text) => <a href={linkAs(firm.id, 'recorded')}>{text}</a> })}</Notice>
  );
}
