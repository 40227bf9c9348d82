// A page shows the cards of the first few requests that wait for the viewer. Each further request is a line, whose link
// brings its card to the top. A request is approved only on its card, which shows all that takes effect.
import { partition } from 'es-toolkit';
import type { ComponentChildren } from 'preact';
import { Task, TaskCard } from '../../components';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit, withParameter, type Visit } from '../../visit';
import type { Proposal } from './proposal';

type QueuedProposal = Pick<Proposal, 'id' | 'proposedBy' | 'proposedAt'>;

/** One proposal, or several that are approved together. */
export interface ApprovalRequest {
  readonly proposals: readonly QueuedProposal[];
  readonly title: string;
  readonly card: ComponentChildren;
}

/** Whether the viewer has opened this request, or has just tried to decide on it. */
function isChosen({ address, refused }: Visit, { proposals }: ApprovalRequest, firstId?: string): boolean {
  const chosenId = refused?.form.get('decisions.0.proposalId') ?? address.searchParams.get('request') ?? firstId;
  return proposals.some(({ id }) => id === chosenId);
}

interface QueueProps {
  readonly requests: readonly ApprovalRequest[];
  /** The proposal whose request comes first. */
  readonly firstId?: string;
  readonly mostCards: number;
  /** Further requests are only counted. The page "Tasks" lists all. */
  readonly mostLines?: number;
  /** Names the joint action of a proposal, on a page that has several. */
  readonly subjectOf?: (proposal: QueuedProposal) => string | undefined;
}

export function ApprovalQueue({ requests, firstId, mostCards, mostLines = Infinity, subjectOf }: QueueProps) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const queue = partition(requests, (request) => isChosen(visit, request, firstId)).flat();
  const laterRequests = queue.slice(mostCards);
  const allTasksLink = laterRequests.length > mostLines && <a href={linkTo('tasks')}>{t('home.allTasks')}</a>;
  return (
    <>
      {queue.slice(0, mostCards).map(({ card }) => card)}
      <TaskCard title={t('approval.more')} count={laterRequests.length} action={allTasksLink} empty={false}>
        {laterRequests
          .slice(0, mostLines)
          .map(
            ({ title, proposals: [first] }) =>
              first && <RequestLine title={title} proposal={first} subject={subjectOf?.(first)} />,
          )}
      </TaskCard>
    </>
  );
}

interface LineProps {
  readonly title: string;
  readonly proposal: QueuedProposal;
  readonly subject: string | undefined;
}

function RequestLine({ title, proposal: { id, proposedBy, proposedAt }, subject }: LineProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const byline = t('decision.from', { name: format.name(proposedBy), day: format.shortDay(proposedAt) });
  return <Task title={title} href={withParameter(visit, 'request', id)} note={joinWithDots(subject, byline)} />;
}
