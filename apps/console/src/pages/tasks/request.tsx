// `/tasks/<proposal>`: one request, as a message links to it. After the decision, its joint action shows the next step.
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { EmptyState, LinkButton } from '../../components';
import type { PageContent } from '../../frame';
import { ApprovalQueue } from '../../parts/approvals/queue';
import { withHeader } from '../../parts/page-content';
import { hasCard, loadOwnTasks } from '../../parts/tasks/own';
import { getApprovalPath, getDecisionPath, titleAbout } from '../../parts/tasks/proposal-place';
import { proposalTaskFields } from '../../parts/tasks/to-do.query';
import type { MemberVisit } from '../../visit';
import { loadRecordRequests } from './approve-records';
import { approvalsDocument, findPlace, listAllRequests } from './requests';

const document = graphql(
  `
    query PlaceOfRequest($id: ID!) {
      node(id: $id) {
        __typename
        ...ProposalTaskFields
      }
    }
  `,
  [proposalTaskFields],
);

const leadTo = (movedTo: string): PageContent => ({ title: '', body: null, movedTo });

export async function requestPage(visit: MemberVisit, proposalId = ''): Promise<PageContent | undefined> {
  const { t, linkTo, address } = visit;
  if (!proposalId.startsWith('proposal_')) return undefined;
  // The lines of further requests link to this page with the parameter `request`.
  const chosenId = address.searchParams.get('request') ?? '';
  if (/^proposal_\w+$/.test(chosenId)) return leadTo(linkTo('tasks', chosenId));
  const { waiting } = await loadOwnTasks(visit);
  const proposal = waiting.find(({ subject }) => subject?.id === proposalId)?.subject;
  if (proposal?.__typename !== 'Proposal') return afterDecision(visit, proposalId);
  if (!hasCard(proposal)) return leadTo(linkTo(...getApprovalPath(proposal)));
  const { proposals, signInSheets } = await visit.query(approvalsDocument);
  const all = (proposals ?? []).filter(hasCard);
  const records = await loadRecordRequests(visit);
  const requests = listAllRequests(visit, { all, records, sheets: signInSheets ?? [], waiting });
  return withHeader(
    { back: [linkTo('tasks'), t('navigation.to.tasks')], title: titleAbout(proposal) ?? t('tasks.request.title') },
    <ApprovalQueue
      requests={requests}
      firstId={proposalId}
      mostCards={1}
      mostLines={3}
      subjectOf={({ id }) => findPlace(waiting, id)?.title}
    />,
  );
}

/** Leads on after the viewer's own decision. Anybody else reads why there is nothing to decide. */
async function afterDecision(visit: MemberVisit, id: string): Promise<PageContent> {
  const { t, linkTo } = visit;
  const data = await visit.query(document, { id });
  const path = unlessWithheld(() => (data.node?.__typename === 'Proposal' ? getDecisionPath(data.node) : undefined));
  const nextPage = linkTo(...(path ?? ['tasks']));
  if (visit.done && !visit.refused) return leadTo(nextPage);
  const button = <LinkButton href={nextPage}>{t('tasks.request.goOn')}</LinkButton>;
  return withHeader(
    { title: t('tasks.request.title') },
    <EmptyState icon="check" title={t('tasks.request.gone')} action={button}>
      {t('tasks.request.goneHelp')}
    </EmptyState>,
  );
}
