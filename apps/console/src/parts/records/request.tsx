// A record is a joint action that happened outside Jointly and was entered afterwards. This file shows the request to
// approve one record, its correction or its withdrawal.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Checks, Notice } from '../../components';
import { useMemberVisit, type Visit } from '../../visit';
import { ApprovalCard } from '../approvals/approval-card';
import { getNewValue, proposalFields } from '../approvals/proposal';
import { folders } from '../joint-actions/folders';
import { arrangeChanges } from './changes';
import { listSplitDoubts } from './split-doubts';

/** `recordedAction` is null if a member's delegate approves a new record in place of an officer. */
export const recordRequestFields = graphql(
  `
    fragment RecordRequestFields on Proposal {
      ...ProposalFields
      mutation
      comparisonEvidence {
        path
      }
      recordApproval {
        approvers {
          name
        }
        officersNeeded
        needsImpartialApproval
        willNeedImpartialApproval
      }
      recordedAction {
        id
        title
        phase
        parts {
          answer
          objection
          enterprise {
            name
          }
        }
        similarActions {
          __typename
          id
          title
          ... on RecordedAction {
            happenedAt
          }
        }
      }
    }
  `,
  [proposalFields],
);

export type RecordRequest = ResultOf<typeof recordRequestFields>;
interface WithRecord {
  readonly mutation: string | null;
  readonly recordedAction: Omit<NonNullable<RecordRequest['recordedAction']>, 'parts'> | null;
}
type RequestProps = { readonly of: RecordRequest };

export function getRequestSort({ mutation, recordedAction }: WithRecord) {
  if (mutation === 'withdrawRecordedAction') return 'withdrawal';
  return recordedAction?.phase === 'RECORDED' ? 'correction' : 'entry';
}

export function askAboutRecord({ t, format }: Visit, request: RecordRequest): string {
  const title = request.recordedAction?.title ?? getNewValue(request.changes ?? [], 'title')[0]?.text ?? '';
  if (request.mutation === 'splitExpense' && getRequestSort(request) === 'entry')
    return t('split.ask', { title, name: format.name(request.enterprise) });
  return t(`recorded.ask.${getRequestSort(request)}`, { title });
}

export const listSimilarActions = (request: WithRecord) =>
  getRequestSort(request) === 'withdrawal' ? [] : (request.recordedAction?.similarActions ?? []);

export function SimilarActions({ of: request }: { readonly of: WithRecord }) {
  const { t, format, linkTo } = useMemberVisit();
  const actions = listSimilarActions(request);
  if (actions.length === 0) return null;
  return (
    <Notice tone="bad" title={t('recorded.page.similar')}>
      {t('recorded.page.similarHelp')}{' '}
      {actions.map((action, index) => [
        index > 0 && ', ',
        <a href={linkTo(folders[action.__typename], action.id)}>{action.title}</a>,
        action.__typename === 'RecordedAction' && ` (${format.dayAndYear(action.happenedAt, 'short')})`,
      ])}
    </Notice>
  );
}

/** Says who has approved, and why that is not enough. It shows nothing where one approval will do. */
export function ApprovalsSoFar({ of: { recordApproval } }: RequestProps) {
  const { t, format } = useMemberVisit();
  const { approvers = [], officersNeeded: count = 0 } = recordApproval ?? {};
  const needsThird = recordApproval?.needsImpartialApproval || recordApproval?.willNeedImpartialApproval;
  if (approvers.length === 0 && count <= 1 && !needsThird) return null;
  const names = format.list(approvers.map(format.name));
  return (
    <Checks
      of={[
        names && { tone: 'good', text: t('recorded.page.approvedBy', { names }) },
        count > 0 && { tone: 'wait', text: t('recorded.page.officersNeeded', { count }) },
        needsThird && { tone: 'wait', text: t('recorded.page.needsImpartial') },
      ]}
    />
  );
}

/** Whoever approves the answer to an objection has to hear the member too. */
function Objections({ of: { recordedAction } }: RequestProps) {
  const { t, format } = useMemberVisit();
  const parts = recordedAction?.parts.filter(({ answer }) => answer === 'OBJECTED') ?? [];
  return parts.map(({ enterprise, objection }) => (
    <Notice title={t('recorded.page.objects', { name: format.name(enterprise) })}>{objection}</Notice>
  ));
}

export function RecordApprovalCard({ of: request }: RequestProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const doubts = listSplitDoubts(visit, request.changes ?? []).map((doubt) => <Notice tone="bad">{doubt}</Notice>);
  if (listSimilarActions(request).length > 0) doubts.push(<SimilarActions of={request} />);
  return (
    <ApprovalCard
      {...arrangeChanges(visit, request)}
      action={request.recordedAction}
      title={askAboutRecord(visit, request)}
      paper={t('recorded.page.bill')}
      doubt={doubts.length > 0 && doubts}
      aside={
        <>
          {request.mutation === 'splitExpense' && <Checks of={[{ text: t('split.effect') }]} />}
          <ApprovalsSoFar of={request} />
          <Objections of={request} />
        </>
      }
    />
  );
}
