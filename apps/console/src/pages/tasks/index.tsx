// `/tasks`: what the viewer has to approve, their other tasks, and what others have to do.
import { idsOf } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Card, Notice, PageHeader, Tabs, TaskCard } from '../../components';
import type { PageContent } from '../../frame';
import { loadStuckRequests, StuckRequest } from '../../parts/approvals/stuck-requests';
import { useMemberVisit, withParameter, type MemberVisit } from '../../visit';
import { OwnEntries } from '../../parts/approvals/own-entries';
import { entriesPerPage, loadOwnEntries } from '../../parts/approvals/own-entries.query';
import { ApprovalQueue } from '../../parts/approvals/queue';
import { loadStepsAfterDecision } from './after-decision';
import { loadRecordRequests } from './approve-records';
import { decidedRequests } from './decided';
import { othersTaskFields, OthersTasks, listOthersTasks } from './of-others';
import { hasCard, loadOwnTasks } from '../../parts/tasks/own';
import { ToDos } from '../../parts/tasks/rows';
import { route } from '../../page';
import { requestPage } from './request';
import { approvalsDocument, findPlace, listAllRequests, type Proposal } from './requests';

const othersDocument = graphql(
  `
    query TasksOfOthers {
      stuck {
        ...OthersTaskFields
      }
    }
  `,
  [othersTaskFields],
);

/** The API lists no more proposals than this at once. */
const maxProposals = 200;

export const tasks = route({ '': ownTasksPage, done: decidedPage, others: othersTasksPage }, requestPage);

/** The number of the viewer's own entries on earlier pages, from the address. It is 0 without a valid number. */
function readSkippedEntries({ address }: MemberVisit): number {
  const text = address.searchParams.get('entries') ?? '';
  return /^\d{1,6}$/.test(text) ? Number(text) : 0;
}

interface TaskCounts {
  readonly approvals: readonly Partial<Pick<Proposal, 'id' | 'samePaper'>>[];
  readonly otherTasks: number;
  /** Whether more proposals may wait than the API has listed. */
  readonly isTruncated: boolean;
}

/** Says how many approvals and other tasks wait for the viewer. */
function summarise({ t }: MemberVisit, { approvals, otherTasks, isTruncated }: TaskCounts): string {
  if (approvals.length === 0) return t('tasks.count', { count: otherTasks });
  if (!isTruncated) return t('tasks.summary', { approvals: approvals.length, others: otherTasks });
  // `samePaper.open` counts the undecided proposals from one signed paper, including those that the API did not list.
  const openByPaper = approvals.map((proposal) => unlessWithheld(() => proposal.samePaper)?.open ?? 0);
  return t('tasks.summaryAtLeast', { approvals: Math.max(approvals.length, ...openByPaper), others: otherTasks });
}

async function ownTasksPage(visit: MemberVisit): Promise<PageContent> {
  const { t } = visit;
  const { proposals, signInSheets } = await visit.query(approvalsDocument);
  const withCards = (proposals ?? []).filter(hasCard);
  const records = await loadRecordRequests(visit);
  const approvals = [...withCards, ...records.flatMap((request) => request.proposals)];
  const approvalIds = new Set(idsOf(approvals));
  // A proposal with a card is not listed among the other tasks again.
  const { toDos, waiting } = await loadOwnTasks(visit, ({ subject }) => !approvalIds.has(subject?.id ?? ''));
  const skip = readSkippedEntries(visit);
  const entries = await loadOwnEntries(visit, { skip });
  const requests = listAllRequests(visit, { all: withCards, records, sheets: signInSheets ?? [], waiting });
  const isTruncated = proposals?.length === maxProposals;
  const body = (
    <>
      <Header note={summarise(visit, { approvals, otherTasks: toDos.length, isTruncated })} />
      {await loadStepsAfterDecision(visit)}
      <ApprovalQueue requests={requests} mostCards={3} subjectOf={({ id }) => findPlace(waiting, id)?.title} />
      {(toDos.length > 0 || approvals.length === 0) && (
        <Card title={approvals.length > 0 && t('tasks.others')} isFlush>
          <ToDos all={toDos} />
        </Card>
      )}
      <OwnEntries entries={entries} namesActions older={withParameter(visit, 'entries', `${skip + entriesPerPage}`)} />
    </>
  );
  return { title: t('navigation.to.tasks'), body };
}

async function othersTasksPage(visit: MemberVisit): Promise<PageContent> {
  const { t } = visit;
  const { stuck } = await visit.query(othersDocument);
  const { requests: stuckRequests, mayHaveMore } = await loadStuckRequests(visit, stuck ?? []);
  const othersTasks = listOthersTasks(visit, stuck);
  const body = (
    <>
      <Header note={t('tasks.ofOthersHelp')} />
      <TaskCard empty={false}>
        {stuckRequests.map((request) => (
          <StuckRequest request={request} />
        ))}
      </TaskCard>
      {mayHaveMore && <Notice>{t('tasks.onlyNewest')}</Notice>}
      {(othersTasks.length > 0 || stuckRequests.length === 0) && <OthersTasks rows={othersTasks} />}
    </>
  );
  return { title: t('tasks.ofOthers'), body };
}

async function decidedPage(visit: MemberVisit): Promise<PageContent> {
  const body = (
    <>
      <Header note={visit.t('tasks.doneHelp')} />
      {await decidedRequests(visit)}
    </>
  );
  return { title: visit.t('tasks.done'), body };
}

function Header({ note }: { readonly note: string }) {
  const { t, linkTo, who } = useMemberVisit();
  const tabs = [
    { href: linkTo('tasks'), label: t('tasks.forYou') },
    { href: linkTo('tasks', 'others'), label: t('tasks.ofOthers') },
    { href: linkTo('tasks', 'done'), label: t('tasks.done') },
  ];
  return (
    <>
      <PageHeader title={t('navigation.to.tasks')} note={note} />
      {Boolean(who.me?.roles.length) && <Tabs label={t('navigation.to.tasks')} tabs={tabs} />}
    </>
  );
}
