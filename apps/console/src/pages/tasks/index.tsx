// `/tasks`: what the viewer has to approve, their other tasks, and what others have to do.
import { difference } from 'es-toolkit';
import { graphql, type ResultRow } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Card, Facts, Notice, PageHeader, Tabs, TaskCard } from '../../components';
import type { PageContent } from '../../frame';
import { useVisit, useMemberVisit, withParameter, type MemberVisit } from '../../visit';
import { listRequests, proposalFields } from '../../parts/approvals/decisions';
import { OwnEntries } from '../../parts/approvals/own-entries';
import { entriesPerPage, loadOwnEntries } from '../../parts/approvals/own-entries.query';
import { sheetFields, toCodesRequest, type Sheet } from '../../parts/approvals/approve-codes';
import { ApprovalQueue, type ApprovalRequest } from '../../parts/approvals/queue';
import { isAboutPerson, listRequestsAboutPeople } from './approve-people';
import { loadRecordRequests } from './approve-records';
import { getDecisionPath, titleAbout } from '../../parts/tasks/proposal-place';
import type { Waiting } from '../../parts/tasks/to-do.query';
import { decidedRequests } from './decided';
import { othersTaskFields, OthersTasks, listOthersTasks } from './of-others';
import { hasCard, loadOwnTasks } from '../../parts/tasks/own';
import { ToDos } from '../../parts/tasks/rows';
import { route } from '../../page';
import { loadStuckRequests, StuckRequest } from './stuck-requests';

const document = graphql(
  `
    query Approvals {
      proposals(aboutRecords: false) {
        ...ProposalFields
        person {
          id
          name
        }
        samePaper {
          total
          open
        }
        supplier {
          record {
            orders
            onTime
            priceHeld
          }
        }
      }
      signInSheets {
        ...SheetFields
      }
    }
  `,
  [proposalFields, sheetFields],
);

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

type Proposal = ResultRow<typeof document, 'proposals'>;

/** The API lists no more proposals than this at once. */
const maxProposals = 200;

export const tasks = route({ '': ownTasksPage, done: decidedPage, others: othersTasksPage });

/**
 * Whether a proposal is about a person and can be approved. An `obstacle` is the reason why a proposal can't be
 * approved. Such a proposal gets a separate card, which shows the reason.
 */
const isPersonToApprove = (proposal: Proposal) => isAboutPerson(proposal) && !proposal.obstacle;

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
  const { proposals, signInSheets } = await visit.query(document);
  const withCards = (proposals ?? []).filter(hasCard);
  const records = await loadRecordRequests(visit);
  const approvals = [...withCards, ...records.flatMap((request) => request.proposals)];
  const approvalIds = new Set(approvals.map(({ id }) => id));
  // A proposal with a card is not listed among the other tasks again.
  const { toDos, waiting } = await loadOwnTasks(visit, ({ subject }) => !approvalIds.has(subject?.id ?? ''));
  const skip = readSkippedEntries(visit);
  const entries = await loadOwnEntries(visit, { skip });
  const isTruncated = proposals?.length === maxProposals;
  const body = (
    <>
      <Header note={summarise(visit, { approvals, otherTasks: toDos.length, isTruncated })} />
      <Approvals all={withCards} records={records} sheets={signInSheets ?? []} waiting={waiting} />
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

interface ApprovalsProps {
  readonly all: readonly Proposal[];
  readonly records: readonly ApprovalRequest[];
  readonly sheets: readonly Sheet[];
  readonly waiting: readonly Waiting[];
}

/** Requests about people come first, then those for sign-in codes, then all others, and last the recorded actions. */
function Approvals({ all, records, sheets, waiting }: ApprovalsProps) {
  const visit = useMemberVisit();
  const aboutPeople = all.filter(isPersonToApprove);
  const forCodes = all.filter(({ kind }) => kind === 'SIGN_IN');
  const remaining = difference(all, [...aboutPeople, ...forCodes]);
  const requests = [
    ...listRequestsAboutPeople(visit, { proposals: aboutPeople, sheets }),
    ...forCodes.map((proposal) => toCodesRequest(visit, proposal, sheets)),
    ...listRequests(visit, remaining, (proposal) => <ProposalContext proposal={proposal} waiting={waiting} />),
    ...records,
  ];
  return <ApprovalQueue requests={requests} mostCards={3} subjectOf={({ id }) => findPlace(waiting, id)?.title} />;
}

/** Finds the page of a proposal's joint action. The task's copy of the proposal has the fields that name it. */
function findPlace(waiting: readonly Waiting[], proposalId: string) {
  const proposal = waiting.find(({ subject }) => subject?.id === proposalId)?.subject;
  if (proposal?.__typename !== 'Proposal') return undefined;
  const path = getDecisionPath(proposal);
  // A proposal without a page of its own has the path `['tasks']`.
  return path.length > 1 ? { path, title: titleAbout(proposal) } : undefined;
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

interface ProposalContextProps {
  readonly proposal: Proposal;
  readonly waiting: readonly Waiting[];
}

/** Shows a link to a proposal's joint action, and the record of its supplier. `waiting` has the viewer's tasks. */
function ProposalContext({ proposal, waiting }: ProposalContextProps) {
  const { t, linkTo } = useMemberVisit();
  const place = findPlace(waiting, proposal.id);
  return (
    <>
      {place && <a href={linkTo(...place.path)}>{place.title ?? t('tasks.open')}</a>}
      <SupplierRecord of={proposal.supplier} />
    </>
  );
}

function SupplierRecord({ of: supplier }: { readonly of: Proposal['supplier'] }) {
  const { t, format } = useVisit();
  const record = unlessWithheld(() => supplier?.record);
  if (!record?.orders) return null;
  return (
    <Facts
      of={[
        [t('tasks.record.orders'), format.number(record.orders)],
        [t('tasks.record.onTime'), record.onTime && format.percent(record.onTime)],
        [t('tasks.record.priceHeld'), record.priceHeld && format.percent(record.priceHeld)],
      ]}
    />
  );
}
