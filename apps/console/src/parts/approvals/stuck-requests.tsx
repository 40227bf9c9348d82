// Finds the requests for approval that appear in no officer's tasks, and might thus be forgotten. Either nobody can
// approve them, or they wait for a member's contact person.
import { idsOf } from '@jointly/kernel';
import { graphql, type ResultRow } from '../../api/graphql';
import { Notice, RowMenu, Task } from '../../components';
import { joinWithCommas } from '../../texts/join';
import { isClosed, isViewer, keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { RejectForm } from './decisions';
import { askAboutEntry } from './entry-question';

const document = graphql(`
  query OpenRequests($first: Int!, $aboutRecords: Boolean!) {
    proposals(first: $first, statuses: [OPEN], needsOthers: true, withoutDormant: true, aboutRecords: $aboutRecords) {
      id
      kind
      terms(first: 1) {
        field
        value
      }
      noApprover
      mayReject
      waitsFor {
        id
        name
      }
      enterprise {
        name
      }
      recordedAction {
        id
        title
        phase
      }
    }
  }
`);
type OpenRequest = ResultRow<typeof document, 'proposals'>;

interface OfficersTask {
  readonly subject: { readonly id: string } | null;
  readonly persons: readonly { readonly id: string }[];
}

const mostListed = 50;
const maxNamedApprovers = 5;

/** Requests about past actions (records) are loaded apart, so that a large import does not crowd out the others. */
async function loadLists({ query }: MemberVisit) {
  const load = async (aboutRecords: boolean) =>
    (await query(document, { first: mostListed, aboutRecords })).proposals ?? [];
  return [await load(false), await load(true)];
}

/** Loads the open requests, without those that the officers' `tasks` or the viewer's own tasks already cover. */
export async function loadStuckRequests(visit: MemberVisit, tasks: readonly OfficersTask[]) {
  const lists = await loadLists(visit);
  const subjectIds = new Set(tasks.map(({ subject }) => subject?.id));
  const officerIds = new Set(tasks.flatMap(({ persons }) => idsOf(persons)));
  const requests = lists.flat().filter(({ id, noApprover, waitsFor, recordedAction }) => {
    if (noApprover) return true;
    // Tasks name only the first records of a long list, so a record is covered if its approver has any task. Another
    // request is covered if a task is about its approver.
    const hasTask = (person: { readonly id: string }) =>
      isViewer(visit.who, person) || (recordedAction ? officerIds : subjectIds).has(person.id);
    return waitsFor.length > 0 && !subjectIds.has(id) && !waitsFor.some(hasTask);
  });
  return { requests, mayHaveMore: lists.some((list) => list.length === mostListed) };
}

/** Tells coordinators and treasurers at Home that nobody can approve a request. */
export async function loadStuckNotice(visit: MemberVisit) {
  if (!keepsBooks(visit) || isClosed(visit)) return null;
  const { t, linkTo } = visit;
  const requests = (await loadLists(visit)).flat();
  if (!requests.some(({ noApprover }) => noApprover)) return null;
  return (
    <Notice tone="wait">
      {t('home.stuck')} <a href={linkTo('tasks', 'others')}>{t('home.stuckLink')}</a>
    </Notice>
  );
}

function describeRemedies(visit: MemberVisit, request: OpenRequest): string {
  const { t } = visit;
  if (isClosed(visit)) return t('refusal.ASSOCIATION_CLOSED');
  const isPayment = request.kind === 'PAYMENT' && !askAboutEntry(visit, request);
  const isNewRecord = request.recordedAction?.phase === 'WAITING';
  if (!isPayment && !isNewRecord) return t('frame.noApprover');
  return `${t('frame.noApprover')} ${t(isPayment ? 'frame.noApproverOfPayment' : 'frame.noApproverOfRecord')}`;
}

/** Says whom a request waits for, or that nobody can approve it. In that case, the viewer may be able to reject it. */
export function StuckRequest({ request }: { readonly request: OpenRequest }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const { id, kind, enterprise, noApprover, mayReject, waitsFor, recordedAction: record } = request;
  const approvers = waitsFor.slice(0, maxNamedApprovers).map(({ name }) => name);
  const question = askAboutEntry(visit, request) ?? t(`approval.question.${kind}`);
  const title = record?.title ?? joinWithCommas(enterprise?.name, question);
  const note = noApprover
    ? describeRemedies(visit, request)
    : t('tasks.approvers', { names: joinWithCommas(...approvers) });
  return (
    <Task
      title={title}
      {...(record && { href: linkTo('recorded', record.id) })}
      note={note}
      icon={noApprover ? 'warning' : 'clock'}
      tone={noApprover ? 'bad' : 'wait'}
    >
      <RowMenu about={title}>
        {noApprover && mayReject && <RejectForm id={id} title={t('decision.rejectRequest')} />}
      </RowMenu>
    </Task>
  );
}
