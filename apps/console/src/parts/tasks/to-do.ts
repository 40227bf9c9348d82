// Turns the tasks of the API (`Waiting`) into the entries of a to-do list (`ToDo`). Similar tasks share one entry.
import { sumBy } from 'es-toolkit';
import { groupBy, orThrow } from '@jointly/kernel';
import { withQuery } from '../../address/with-query';
import type { IconName } from '../../components';
import type { MemberVisit } from '../../visit';
import { describePayments, describeTask, nameDebtor, type TaskWords } from './describe-task';
import { getApprovalPath } from './proposal-place';
import type { Waiting } from './to-do.query';

/** Something that the viewer has to do, with a link to its page. */
export interface ToDo extends TaskWords {
  readonly due?: string | null;
  /** True if there is time until the end of the day of `due`, as for a bill. */
  readonly isDueByDay?: boolean;
  /** True if a payment covers bills with several due days, of which `due` is the first. */
  readonly hasLaterBills?: boolean;
  readonly href: string;
  /** For an approval: the page that shows it and nothing else. Messages lead there. */
  readonly approvalHref?: string | undefined;
  readonly icon?: IconName | undefined;
  /** Set if the entry is late, and says so in its own words. */
  readonly tone?: 'bad';
}

const icons: Readonly<Partial<Record<string, IconName>>> = {
  AccountItem: 'money',
  Booking: 'equipment',
  BulkPurchase: 'truck',
  Campaign: 'campaign',
  Cluster: 'flag',
  Consortium: 'building',
  Dispute: 'warning',
  JointSale: 'tag',
  Meeting: 'people',
  OrderRound: 'basket',
  Proposal: 'paper',
  QualityMark: 'audit',
  RecordedAction: 'clock',
  SharedAsset: 'equipment',
  SupplyAgreement: 'basket',
};

/** Tasks of these sorts are shown as one entry with their number. */
const groups = [
  { name: 'people', title: 'people.confirm.task', path: ['tasks'], icon: 'people' },
  { name: 'joining', title: 'joinRequests.approveTask', path: ['members', 'requests'], icon: 'people' },
  { name: 'codes', title: 'people.confirm.kinds.SIGN_IN', path: ['tasks'], icon: 'phone' },
  { name: 'payments', title: 'task.confirmPayments', path: ['money', 'confirm'], icon: 'money' },
  { name: 'reversals', title: 'task.confirmReversals', path: ['money', 'confirm'], icon: 'money' },
  { name: 'records', title: 'task.approveRecords', path: ['tasks'], icon: 'clock' },
] as const;

const kindsAboutPeople = ['CONTACT', 'CORRECTION', 'LOGIN', 'MANDATE', 'ROLE'];

const findTerm = ({ subject }: Waiting, name: string): string | undefined =>
  subject?.__typename === 'Proposal' ? subject.terms.find(({ field }) => field === name)?.value : undefined;

/** Whether the task is to approve a new record. A delegate who stands in does not get the record itself. */
function isAboutNewRecord({ subject }: Waiting): boolean {
  if (subject?.__typename !== 'Proposal' || subject.kind !== 'CHANGE') return false;
  return subject.terms[0]?.value === 'RecordJointAction' && subject.recordedAction?.phase !== 'RECORDED';
}

/** How many people would get a code to sign in. */
const countCodes = (task: Waiting): number => Number(findTerm(task, 'people'));

/** Returns the name of the group whose entry covers this task, or undefined if the task gets an entry of its own. */
function findGroup(task: Waiting): (typeof groups)[number]['name'] | 'refunds' | undefined {
  const { command, subject } = task;
  if (command === 'enterPayments' && subject?.__typename === 'AccountItem') {
    // A payment to enter is a refund if its party is a member, unless the member has reported a payment of its own.
    const isRefund = subject.party?.__typename === 'Enterprise' && !subject.paymentNotice;
    return isRefund ? 'refunds' : undefined;
  }
  if (subject?.__typename !== 'Proposal') return undefined;
  if (isAboutNewRecord(task)) return 'records';
  if (subject.kind === 'PAYMENT') return findTerm(task, 'kind') === 'REVERSAL' ? 'reversals' : 'payments';
  if (subject.kind === 'JOIN_REQUEST' && command === 'decide') return 'joining';
  if (subject.kind === 'SIGN_IN' && countCodes(task) > 0) return 'codes';
  return kindsAboutPeople.includes(subject.kind) ? 'people' : undefined;
}

const linkToApproval = ({ linkTo }: MemberVisit, { subject }: Waiting): string | undefined =>
  subject?.__typename === 'Proposal' ? linkTo(...getApprovalPath(subject)) : undefined;

/** Single tasks in the order of the API, and then the groups. */
export function listToDos(
  visit: MemberVisit,
  waiting: readonly Waiting[],
  toEntry = (task: Waiting) => toToDo(visit, task),
): ToDo[] {
  const singleEntries = waiting.filter((task) => !findGroup(task)).flatMap((task) => toEntry(task) ?? []);
  const groupEntries = groups.flatMap(({ name, title, path, icon }) => {
    const tasks = waiting.filter((task) => findGroup(task) === name);
    const count = name === 'codes' ? sumBy(tasks, countCodes) : tasks.length;
    const approvalHref = tasks[0] && linkToApproval(visit, tasks[0]);
    return count > 0 ? { title: visit.t(title, { count }), href: visit.linkTo(...path), approvalHref, icon } : [];
  });
  const refunds = waiting.filter((task) => findGroup(task) === 'refunds');
  return [...withoutRepeats(singleEntries), ...groupEntries, ...listRefunds(visit, refunds)];
}

/** The consortium in whose book (set of accounts) a task's debt is. It is null for the association's own book. */
const bookOfItem = ({ subject }: Waiting) => (subject?.__typename === 'AccountItem' ? subject.book : null);

/** What is owed to members, as one entry for each book. */
function listRefunds(visit: MemberVisit, refunds: readonly Waiting[]): ToDo[] {
  const refundsByBook = groupBy(refunds, (refund) => bookOfItem(refund)?.id ?? '');
  return [...refundsByBook.values()].map((refundsInBook) => {
    const [book = null] = refundsInBook.map(bookOfItem);
    const href = visit.linkTo(...describePayments(visit, { isPayout: true, book }).path);
    return {
      title: visit.t('task.payRefunds', { count: refundsInBook.length }),
      about: nameDebtor(visit, book),
      href,
      icon: 'money',
    };
  });
}

/** Builds one task's entry, or undefined if it has no page. `enterprise` is the member that the viewer acts for. */
export function toToDo(visit: MemberVisit, task: Waiting): ToDo | undefined {
  const { dueAt: due, enterprise, subject } = task;
  const description = describeTask(visit, task);
  if (!description) return undefined;
  const { path, query = {}, ...words } = description;
  const href = withQuery(visit.linkAs(enterprise?.id, ...path), query);
  const isDueByDay = task.command === 'enterPayments' || subject?.__typename === 'AccountItem';
  const icon = icons[subject?.__typename ?? ''];
  const approvalHref = linkToApproval(visit, task);
  return { due, isDueByDay, as: enterprise?.name, icon, href, approvalHref, ...words };
}

/** Shows equal tasks once, with their number: several answers from one paper are confirmed together. */
function withoutRepeats(toDos: readonly ToDo[]): ToDo[] {
  // The page of one approval also lists the others.
  const toKey = ({ title, as, about, href, groupId }: ToDo) =>
    JSON.stringify([title, as, about, groupId ?? href.replace(/\/proposal_.*/, '')]);
  const groupsOfEqualToDos = groupBy(toDos, toKey);
  return [...groupsOfEqualToDos.values()].map((group) => {
    const toDo = orThrow(group[0], 'the first task of a group');
    return group.length === 1 ? toDo : { ...toDo, title: `${toDo.title} (${group.length})` };
  });
}
