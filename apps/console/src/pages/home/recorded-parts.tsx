// Officers can record a past joint action, with a part for each member. A member can object to its part for some time.
// Home says so for 30 days, since the member may get no messages.
import { daysAfter, type Instant } from '@jointly/kernel';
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

/** A member has 90 days to object. The notice is left out for the last 60. */
const daysUnannounced = 60;

/**
 * Returns a notice if the member can still object to a part that it has not answered. It ignores records that are among
 * the member's tasks already, and expenses that a member has split (`splitBy`).
 */
export async function loadRecordedPartsNotice(visit: MemberVisit, firm: Firm, tasks: readonly Waiting[]) {
  const { t, format, linkAs } = visit;
  if (!uses(visit, 'recorded') || isClosed(visit)) return null;
  const { recordedActions } = await visit.query(document, { firm: firm.id });
  const unanswered = (recordedActions?.nodes ?? [])
    .filter(({ phase, splitBy }) => phase === 'RECORDED' && !splitBy)
    .filter(({ id }) => !tasks.some(({ subject }) => subject?.id === id))
    .filter(({ parts }) => {
      const part = parts.find(({ enterprise }) => enterprise?.id === firm.id);
      return (
        part?.answer === 'NONE' && (part.objectionEndsAt ?? '') > daysAfter(format.now as Instant, daysUnannounced)
      );
    });
  if (unanswered.length === 0) return null;
  return (
    <Notice>{t.rich('home.recordedParts', { a: (text) => <a href={linkAs(firm.id, 'recorded')}>{text}</a> })}</Notice>
  );
}
