// The table of requests for approval that were accepted, rejected or withdrawn, or have lapsed, the latest first.
import { graphql } from '../../api/graphql';
import { loadPage, MenuLink, Table } from '../../components';
import { joinWithCommas } from '../../texts/join';
import { isViewer, type MemberVisit } from '../../visit';
import { askAboutEntry } from '../../parts/approvals/entry-question';
import { linkToForm } from '../../parts/approvals/form-place';
import { getQuestion } from '../../parts/approvals/decisions';
import { getDecisionPath, titleAbout } from '../../parts/tasks/proposal-place';
import { proposalTaskFields } from '../../parts/tasks/to-do.query';

const document = graphql(
  `
    query Decided($first: Int!, $skip: Int, $mine: Boolean) {
      proposals(first: $first, skip: $skip, mine: $mine, statuses: [ACCEPTED, REJECTED, LAPSED]) {
        ...ProposalTaskFields
        id
        mutation
        isCorrection
        status
        isWithdrawn
        proposedAt
        proposedBy {
          id
          name
        }
        amount {
          amount
          currency
        }
        person {
          name
        }
        enterprise {
          name
        }
        supplier {
          name
        }
      }
    }
  `,
  [proposalTaskFields],
);

const tones = { ACCEPTED: 'good', REJECTED: 'bad', LAPSED: undefined, OPEN: 'wait' } as const;

/** The cursor of a page is the number of requests before it. It counts as 0 if it is missing or is no such number. */
function readCursor(cursor: string | null | undefined): number {
  return cursor && /^\d{1,9}$/.test(cursor) ? Number(cursor) : 0;
}

export async function decidedRequests(visit: MemberVisit) {
  const { t, format, linkTo } = visit;
  const rows = await loadPage(visit, async ({ first, after }, { show }) => {
    const skip = readCursor(after);
    // One more request than the page shows is read, to see whether a page follows.
    const requests = (await visit.query(document, { first: first + 1, skip, mine: show === 'mine' })).proposals ?? [];
    return {
      nodes: requests.slice(0, first),
      pageInfo: { hasNextPage: requests.length > first, endCursor: `${skip + first}` },
    };
  });
  return (
    <Table
      name={t('tasks.done')}
      rows={rows}
      filters={{ all: t('tasks.allRequests'), mine: t('tasks.yourRequests') }}
      columns={{
        request: {
          label: t('tasks.request'),
          value: (request) => askAboutEntry(visit, request) ?? t(`approval.question.${getQuestion(request)}`),
          href: (request) => {
            const path = getDecisionPath(request);
            // A request without a page of its own has the path `['tasks']`.
            const hasOwnPage = path.length > 1;
            return hasOwnPage && linkTo(...path);
          },
          note: (request) =>
            joinWithCommas(titleAbout(request), (request.person ?? request.enterprise ?? request.supplier)?.name),
        },
        by: { label: t('tasks.requestedBy'), value: (request) => format.name(request.proposedBy) },
        at: { label: t('tasks.requestedOn'), day: 'proposedAt' },
        amount: { label: t('change.field.amount'), value: 'amount' },
        status: {
          label: t('change.field.outcome'),
          cell: ({ status, isWithdrawn }) => t(isWithdrawn ? 'ownEntries.status' : `tasks.statuses.${status}`),
          tone: ({ status, isWithdrawn }) => (isWithdrawn ? undefined : tones[status]),
          place: 'key',
        },
      }}
      menu={(request) => {
        const isOwnAndRejected = request.status === 'REJECTED' && isViewer(visit.who, request.proposedBy);
        const href = isOwnAndRejected && linkToForm(visit, request);
        return href && <MenuLink href={href} label={t('ownEntries.again')} />;
      }}
    />
  );
}
