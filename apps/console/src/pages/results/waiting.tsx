// A new association enters its past joint actions, which count only once a second person has approved them. While there
// are no other results, the results page shows this table of what they saved. `saved` is the proven saving, and
// `softSaved` the estimated one.
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Table } from '../../components';
import { moneyFields } from '../../parts/joint-actions/summary';
import { chooseSort, estimatedAndProvenColumns, sortByEstimate } from '../../parts/results/estimate';
import { hasResults } from '../../parts/results/headline';
import { lastTwelveMonths } from '../../parts/results/months';
import { joinWithDots } from '../../texts/join';
import type { MemberVisit } from '../../visit';
import { totalDocument } from './query';

const document = graphql(
  `
    query WaitingSavings {
      waitingResults {
        actions
        byAction {
          saved {
            ...MoneyFields
          }
          softSaved {
            ...MoneyFields
          }
          action {
            __typename
            id
            title
            ... on RecordedAction {
              kind
              happenedAt
              proof
              similarActions(first: 1) {
                id
              }
            }
          }
        }
      }
    }
  `,
  [moneyFields],
);

export async function hasNoResultsSince(visit: MemberVisit, start: string): Promise<boolean> {
  const data = await visit.query(totalDocument, { start, end: lastTwelveMonths(visit).end });
  const total = unlessWithheld(() => data.results?.total);
  return Boolean(total && !hasResults(total));
}

export async function loadWaitingActions(visit: MemberVisit) {
  const { t, format, linkTo } = visit;
  const { waitingResults } = await visit.query(document);
  const rows = (waitingResults?.byAction ?? []).flatMap(({ action, ...savings }) =>
    action?.__typename === 'RecordedAction' ? { ...action, ...savings } : [],
  );
  const note = ({ kind, happenedAt, proof, similarActions }: (typeof rows)[number]) =>
    joinWithDots(
      t(`recorded.kinds.${kind}`),
      format.dayAndYear(happenedAt, 'short'),
      proof === 'NOT_COMPARED' && t('benefits.notCompared'),
      similarActions.length > 0 && t('recorded.page.similar'),
    );
  const isComplete = rows.length === waitingResults?.actions;
  return (
    <Table<(typeof rows)[number]>
      id="waiting"
      title={t('results.provisional.title')}
      note={joinWithDots(
        t('results.provisional.help'),
        !isComplete && t('results.share', { k: rows.length, n: waitingResults?.actions ?? 0 }),
      )}
      rows={sortByEstimate(rows)}
      sort={chooseSort(rows)}
      pageSize={Infinity}
      columns={{
        action: { label: t('results.action'), value: 'title', href: ({ id }) => linkTo('recorded', id), note },
        ...estimatedAndProvenColumns(visit, rows, isComplete),
      }}
    />
  );
}
