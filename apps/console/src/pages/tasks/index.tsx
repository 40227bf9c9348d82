// `/tasks`: what the viewer has to approve, their other tasks, and what others have to do.
import { graphql, type ResultRow } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Card, Facts, LinkButton, Notice, PageHeader, Tabs } from '../../components';
import type { PageContent } from '../../frame';
import { useVisit, useMemberVisit, withParameter, type MemberVisit } from '../../visit';
import { proposalFields, ProposalsToDecide, RejectForm } from '../../parts/approvals/decisions';
import { OwnEntries } from '../../parts/approvals/own-entries';
import { entriesPerPage, loadOwnEntries } from '../../parts/approvals/own-entries.query';
import { ApproveCodes, sheetFields } from '../../parts/approvals/approve-codes';
import { ApprovePeople, isAboutPerson } from './approve-people';
import { getDecisionPath, titleAbout } from '../../parts/tasks/proposal-place';
import type { Waiting } from '../../parts/tasks/to-do.query';
import { decidedRequests } from './decided';
import { othersTaskFields, OthersTasks, listOthersTasks } from './of-others';
import { hasCard, loadOwnTasks } from '../../parts/tasks/own';
import { ToDos } from '../../parts/tasks/rows';
import { route } from '../../page';
import { joinWithCommas } from '../../texts/join';

const document = graphql(
  `
    query Approvals {
      proposals {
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
      proposals(first: 50, statuses: [OPEN]) {
        id
        kind
        noApprover
        mayReject
        waitsFor {
          id
          name
        }
        enterprise {
          name
        }
      }
    }
  `,
  [othersTaskFields],
);

type Proposal = ResultRow<typeof document, 'proposals'>;

/** The API lists no more at once. Beyond them, only the number of those from the same papers is known. */
const mostProposals = 200;

export const tasks = route({ '': forViewer, done, others: ofOthers });

/** A role or a mandate that can only be rejected has a card of its own, which says why. */
const isPersonToApprove = (proposal: Proposal) => isAboutPerson(proposal) && !proposal.obstacle;

async function forViewer(visit: MemberVisit): Promise<PageContent> {
  const { t } = visit;
  const { proposals, signInSheets } = await visit.query(document);
  const all = (proposals ?? []).filter(hasCard);
  const shown = new Set(all.map(({ id }) => id));
  const { toDos, waiting } = await loadOwnTasks(visit, ({ subject }) => !shown.has(subject?.id ?? ''));
  const sheets = signInSheets ?? [];
  const skip = Number(/^\d{1,6}$/.exec(visit.address.searchParams.get('entries') ?? ''));
  const entries = await loadOwnEntries(visit, { skip });
  const isCut = proposals?.length === mostProposals;
  const openByPaper = isCut ? all.map((one) => unlessWithheld(() => one.samePaper)?.open ?? 0) : [];
  const counts = { approvals: Math.max(all.length, ...openByPaper), others: toDos.length };
  const summary =
    all.length > 0
      ? t(isCut ? 'tasks.summaryAtLeast' : 'tasks.summary', counts)
      : t('tasks.count', { count: toDos.length });
  const body = (
    <>
      <Header note={summary} />
      <ApprovePeople all={all.filter(isPersonToApprove)} sheets={sheets} />
      <ApproveCodes all={all} sheets={sheets} />
      <ProposalsToDecide
        all={all.filter((one) => !isPersonToApprove(one) && one.kind !== 'SIGN_IN')}
        asideOf={(one) => <About proposal={one} waiting={waiting} />}
      />
      {(toDos.length > 0 || all.length === 0) && (
        <Card title={all.length > 0 && t('tasks.others')} isFlush>
          <ToDos all={toDos} />
        </Card>
      )}
      <OwnEntries entries={entries} namesActions older={withParameter(visit, 'entries', `${skip + entriesPerPage}`)} />
    </>
  );
  return { title: t('navigation.to.tasks'), body };
}

async function ofOthers(visit: MemberVisit): Promise<PageContent> {
  const { t } = visit;
  const { stuck, proposals } = await visit.query(othersDocument);
  // The list has only officers' tasks. These requests wait for nobody, or for a member's contact person.
  const listed = new Set([visit.who.me?.person?.id, ...(stuck ?? []).map(({ subject }) => subject?.id)]);
  const stuckRequests = (proposals ?? []).filter(
    (one) => one.noApprover ?? (one.waitsFor.length > 0 && ![one, ...one.waitsFor].some(({ id }) => listed.has(id))),
  );
  const othersTasks = listOthersTasks(visit, stuck);
  const body = (
    <>
      <Header note={t('tasks.ofOthersHelp')} />
      {stuckRequests.map(({ id, kind, enterprise, noApprover, mayReject, waitsFor }) => (
        <>
          <Notice
            tone={noApprover ? 'bad' : 'wait'}
            title={joinWithCommas(enterprise?.name, t(`approval.question.${kind}`))}
          >
            {noApprover
              ? t('frame.noApprover')
              : t('tasks.approvers', { names: joinWithCommas(...waitsFor.slice(0, 5).map(({ name }) => name)) })}
          </Notice>
          {noApprover && mayReject && <RejectForm id={id} title={t('decision.reject')} />}
        </>
      ))}
      {proposals?.length === 50 && <Notice>{t('tasks.onlyNewest')}</Notice>}
      {(othersTasks.length > 0 || stuckRequests.length === 0) && <OthersTasks all={othersTasks} />}
    </>
  );
  return { title: t('tasks.ofOthers'), body };
}

async function done(visit: MemberVisit): Promise<PageContent> {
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

interface AboutProps {
  readonly proposal: Proposal;
  readonly waiting: readonly Waiting[];
}

/** A link to the joint action, and how the supplier did before. */
function About({ proposal, waiting }: AboutProps) {
  const { t, linkTo } = useMemberVisit();
  const task = waiting.find(({ subject }) => subject?.id === proposal.id)?.subject;
  const about = task?.__typename === 'Proposal' && getDecisionPath(task).length > 1 && task;
  return (
    <>
      {about && (
        <LinkButton href={linkTo(...getDecisionPath(about))}>{titleAbout(about) ?? t('tasks.open')}</LinkButton>
      )}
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
