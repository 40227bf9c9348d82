// Gives a task from the API (`Waiting`) its title and the path of its page. A task's `command` is the mutation that
// does it, and its `subject` is what it is about. It has an `enterprise` if the viewer does it for a member.
import { orThrow } from '@jointly/kernel';
import { fingerprint } from '../../components/form-identity';
import { joinWithDots } from '../../texts/join';
import { isStaff, type MemberVisit } from '../../visit';
import { askAboutEntry } from '../approvals/entry-question';
import { getQuestion } from '../approvals/proposal';
import { folders } from '../joint-actions/folders';
import { billFor } from '../money/bill';
import { getApprovalPath, getDecisionPath, titleAbout, titleWithBook } from './proposal-place';
import type { Waiting } from './to-do.query';
import { dealInWords, describeUnpriced, findDeal } from '../deals/deal';

export interface TaskWords {
  readonly title: string | undefined;
  /** Equal tasks with this id are shown once, although their pages differ. */
  readonly groupId?: string | undefined;
  /** The member for which the viewer does it, or the joint action that it is about. */
  readonly as?: string | null | undefined;
  /** What a member is asked to do, if the title only names the joint action. */
  readonly go?: string | undefined;
  /** The text of the button that a member's most urgent task has on Home. */
  readonly button?: string | undefined;
  /** The joint action that a member's bill is for, or whose debt an officer pays. Pages show it in place of `go`. */
  readonly about?: string | undefined;
  /** Set if the title names a member that owes money. */
  readonly namesDebtor?: true;
}

type Description = TaskWords & { readonly path: readonly string[]; readonly query?: Readonly<Record<string, string>> };
type Item = Extract<Waiting['subject'], { __typename: 'AccountItem' }>;
type Proposal = Extract<Waiting['subject'], { __typename: 'Proposal' }>;

/** The title of the joint action, meeting, mark or cluster that a task is about, with the consortium whose book it is in. */
export function nameSubject({ subject }: Waiting): string | undefined {
  if (subject?.__typename === 'Booking') return subject.asset?.title;
  if (subject?.__typename === 'Cluster') return subject.name;
  if (subject?.__typename === 'SupplyAgreement') return subject.code;
  if (!subject || !('title' in subject)) return undefined;
  return titleWithBook(subject);
}

/** The tab of a cluster's page on which each of these mutations has its form. */
const clusterTabs: Readonly<Record<string, readonly string[]>> = {
  recordClusterStudy: ['organisation'],
  reportFirmFigures: ['firms'],
};

/**
 * Chooses a task's texts by its mutation. A member's task has the subject's name as its title, with the text
 * `request.<mutation>.action` below it. Any other task has the title of its form, `step.<mutation>.title`.
 */
function chooseWords(visit: MemberVisit, task: Waiting): TaskWords {
  const { t } = visit;
  const { command, enterprise, subject } = task;
  const subjectName = nameSubject(task);
  const request = enterprise ? t.optional(`request.${command}.action`) : undefined;
  // An invitation to a purchase, a fair or a sale shows its offer and price (the "deal") in place of that text.
  const deal = findDeal(visit, task);
  const words = { title: subjectName, button: request };
  if (deal) return { ...words, go: dealInWords(visit, { ...deal, offer: deal.subtitle ?? deal.offer }) };
  if (request) return { ...words, go: joinWithDots(request, describeUnpriced(visit, task)) };
  const hasKnownBuyer = subject?.__typename === 'JointSale' && Boolean(subject.promisesDueAt);
  const saleTitle = hasKnownBuyer ? t.optional(`sale.task.${command}`) : undefined;
  return {
    title: saleTitle ?? t.optional(`step.${command}.title`) ?? subjectName,
    as: enterprise?.name ?? subjectName,
  };
}

/** Returns the words of a task and the path of its page, or undefined if it has no page. */
export function describeTask(visit: MemberVisit, task: Waiting): Description | undefined {
  const { t } = visit;
  const { command, subject } = task;
  if (subject?.__typename === 'AccountItem') return describeItem(visit, command, subject);
  const words = chooseWords(visit, task);
  if (command === 'closeYear') {
    // The task has a named subject only if it closes the year of a consortium's book (set of accounts).
    const isConsortiumsYear = subject && Boolean(nameSubject(task));
    const bookPath = isConsortiumsYear ? [subject.id] : [];
    return { ...words, path: ['money', ...bookPath, 'close-year'] };
  }
  if (command === 'enterPayments') {
    const debtorNote = task.isPayout ? nameDebtor(visit, task.book) : undefined;
    // Dues and opening lists have no such form, and no title.
    const formOfAction = subject && 'title' in subject && { path: ['money', 'enter', subject.id] };
    return { ...words, ...describePayments(visit, task), ...formOfAction, about: debtorNote };
  }
  if (command === 'agreeToJoinRequest')
    return {
      title: t('joinRequests.answer.task', { firm: visit.format.name(task.enterprise) }),
      path: ['members', 'requests'],
    };
  if (!subject) return undefined;
  const { id } = subject;
  if (command === 'correctRunCost') return { ...words, path: ['equipment', id, 'runs'] };
  switch (subject.__typename) {
    case 'Proposal':
      return {
        title: askApproval(visit, subject),
        as: titleAbout(subject) ?? subject.supplier?.name,
        path: isOnPageOfAction(visit, subject) ? getDecisionPath(subject) : getApprovalPath(subject),
      };
    case 'Dispute':
      return { title: t('task.dispute'), as: subject.action?.title, path: ['disputes', id] };
    case 'Meeting':
      return { ...words, path: ['meetings', id] };
    case 'SupplyAgreement':
      return { ...words, path: ['rounds', id] };
    case 'Booking': {
      const tab = command === 'upholdUse' ? ['uses'] : [];
      return { ...words, path: ['equipment', subject.asset?.id ?? '', ...tab], query: openExchange(command, id) };
    }
    case 'Cluster': {
      const tab = command === null ? undefined : clusterTabs[command];
      return { ...words, path: ['clusters', id, ...(tab ?? [])] };
    }
    default: {
      const folder = folders[subject.__typename as keyof typeof folders];
      return folder && { ...words, path: [folder, id] };
    }
  }
}

/** A consortium's page has no card for a count of votes. A member's page of a round has one only for a phone order. */
function isOnPageOfAction(visit: MemberVisit, { kind, round }: Proposal): boolean {
  if (kind === 'VOTE_COUNT') return false;
  return !round || kind === 'PHONE_ORDER' || isStaff(visit);
}

/** An asset's page shows only the earliest hand-over or return. These parameters open the form of this booking. */
function openExchange(mutation: string | null, bookingId: string): Record<string, string> {
  if (mutation !== 'recordHandOver' && mutation !== 'recordReturn') return {};
  return { form: mutation, row: fingerprint({ mutation, values: { bookingId } }) };
}

/** Returns the title of an approval task. A proposal of the kind CHANGE has one term: the command to approve. */
function askApproval(visit: MemberVisit, proposal: Proposal): string {
  const { t } = visit;
  if (proposal.terms[0]?.value === 'RetireAsset' && proposal.asset?.retiredAt) return t('approval.ask.assetSale');
  const command = proposal.kind === 'CHANGE' && t.optional(`code.${proposal.terms[0]?.value}`);
  if (command) return t('approval.ask.change', { command });
  return askAboutEntry(visit, proposal) ?? t(`approval.question.${getQuestion(proposal)}`);
}

/**
 * Says that the association or a consortium owes a debt. Officers also see their tasks on their own firm's home page,
 * where the debt could otherwise be taken for the firm's.
 */
export const nameDebtor = ({ t, who }: MemberVisit, book?: Waiting['book']): string =>
  t('task.owedBy', { name: book?.title ?? who.association?.name ?? '' });

/** Returns the title and path of the task to enter payments. Incoming and outgoing payments have separate pages. */
export const describePayments = (
  { t }: MemberVisit,
  { isPayout, book }: { readonly isPayout: Waiting['isPayout']; readonly book: { readonly id: string } | null },
) => ({
  title: t(isPayout ? 'task.recordPayouts' : 'step.enterPayments.title'),
  path: ['money', ...(book ? [book.id] : []), isPayout ? 'pay' : 'receive'],
});

/**
 * Describes a task about an item on an account. Members check their opening balance (`openDispute`) or pay a bill.
 * Officers take back a charge to a member that has left (`reverseBatch`) or enter a payment (`enterPayments`).
 */
function describeItem(visit: MemberVisit, command: string | null, item: Item): Description {
  const { t, format } = visit;
  if (command === 'openDispute')
    return { title: t('task.checkOpening'), go: t('request.openDispute.action'), path: ['money'] };
  if (command === 'reverseBatch') {
    const title = t('task.takeBack', { charge: item.purpose ?? '', member: format.name(item.party) });
    const batch = orThrow(item.batch, 'the batch of a charge to take back');
    const member = orThrow(item.party, 'the member of a charge to take back');
    return { title, path: ['money', 'batches', batch.id, member.id], namesDebtor: true };
  }
  const amount = format.money(item.open);
  const isMembersBill = command !== 'enterPayments';
  if (isMembersBill) {
    const actionOrPurpose = item.action?.title ?? item.purpose ?? undefined;
    const subject = item.booking ? billFor(visit, item) : actionOrPurpose;
    const about = item.isOutlay ? joinWithDots(subject, t('money.outlayCorrected')) : subject;
    return { title: t('task.pay', { amount }), go: t('task.howToPay'), about, path: ['money'] };
  }
  const path = ['money', 'items', item.id];
  const party = item.party?.name;
  if (item.paymentNotice)
    return { title: t('task.checkNotice', { member: party ?? '' }), path, groupId: item.party?.id, namesDebtor: true };
  // A cost can be recorded without a supplier.
  const title = party ? t('task.paySupplier', { amount, supplier: party }) : t('task.payCost', { amount });
  // A dividend's joint action is the consortium that owes it, and that name should not be shown twice.
  const isActionTheDebtor = item.action?.title === item.book?.title;
  const actionTitle = isActionTheDebtor ? undefined : item.action?.title;
  return { title, as: actionTitle, about: nameDebtor(visit, item.book), path };
}
