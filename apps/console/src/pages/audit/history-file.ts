// Builds the spreadsheet of the log's history, with the oldest entry first.
import type { VariablesOf } from 'gql.tada';
import { beginList, mapBatches } from '../../api/all';
import { graphql, type ResultRow } from '../../api/graphql';
import type { Sheet, SheetRow } from '../../downloads/sheet';
import { listHeadings } from '../../downloads/columns';
import { valueFields } from '../../parts/approvals/change-words';
import type { MemberVisit } from '../../visit';
import { describeActor, describeEntry } from './entry-parts';

/** This query leaves out the addresses of papers, which would have to be decrypted and signed. */
const document = graphql(
  `
    query LogEntriesInFile(
      $after: String
      $aboutId: ID
      $personId: ID
      $topics: [EventTopic!]
      $type: String
      $start: DateTime
      $end: DateTime
      $withoutBookkeeping: Boolean = true
    ) {
      logEntries(
        first: 100
        after: $after
        aboutId: $aboutId
        personId: $personId
        topics: $topics
        type: $type
        start: $start
        end: $end
        withoutBookkeeping: $withoutBookkeeping
      ) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          sequence
          type
          topic
          values {
            ...ChangeValueFields
          }
          moneyMoved {
            amount
          }
          countedAmount {
            amount
          }
          amount {
            amount
            currency
          }
          within {
            name
          }
          recordedAt
          happenedAt
          recordedBy {
            name
          }
          decisions {
            step
            sequence
            person {
              id
              name
            }
          }
          papers {
            sha256
          }
        }
      }
    }
  `,
  [valueFields],
);

type Entry = ResultRow<typeof document, 'logEntries'>;

/** The cells are in the order of `listHeadings(t, 'history')`. */
function toRow(visit: MemberVisit, entry: Entry): SheetRow {
  const { t, format } = visit;
  const nameDeciders = (...steps: readonly string[]) =>
    entry.decisions
      .filter(({ step }) => steps.includes(step))
      .map(({ person }) => describeActor(visit, person))
      .join(', ');
  return [
    entry.sequence,
    { day: format.timeField(entry.recordedAt) },
    { day: format.field(entry.happenedAt) },
    t(`audit.topics.${entry.topic}`),
    entry.within?.name,
    describeEntry(visit, entry),
    entry.countedAmount,
    entry.amount?.currency,
    describeActor(visit, entry.recordedBy),
    nameDeciders('PROPOSED'),
    nameDeciders('APPROVED', 'CHECKED'),
    nameDeciders('REJECTED'),
    entry.papers.map(({ sha256 }) => sha256).join(' '),
    entry.type,
    entry.moneyMoved,
    entry.amount && { amount: entry.amount.amount },
  ];
}

/** Loads the first rows of the file. `later` loads the others in batches while the file is being sent. */
export async function beginHistoryFile(visit: MemberVisit, filter: VariablesOf<typeof document>): Promise<Sheet> {
  const { t, query } = visit;
  const { nodes, later } = await beginList(async (after) => (await query(document, { ...filter, after })).logEntries);
  const toRows = (entries: readonly Entry[]) => entries.map((entry) => toRow(visit, entry));
  const name = t('audit.tabs.history');
  return { name, head: listHeadings(t, 'history'), rows: toRows(nodes), later: later && mapBatches(later, toRows) };
}
