import type { ResultOf } from 'gql.tada';
import { groupBy } from '@jointly/kernel';
import type { IconName } from '../../components';
import { isSupplyTerms, questionOf } from '../approvals/decisions';
import type { MemberVisit } from '../../visit';
import type { proposalTaskFields, toDoFields } from './to-do.query';

export type Waiting = ResultOf<typeof toDoFields>;

/** Something that the viewer has to do, with a link to its page. */
export interface ToDo {
  readonly due?: string | null;
  /** The member for which the viewer does it, or the joint action that it is about. */
  readonly as?: string | null | undefined;
  readonly title: string | undefined;
  readonly href: string;
  /** What a member is asked to do, if the title only names the joint action. */
  readonly go?: string | undefined;
  /** The joint action that a bill is for. Pages show it in place of `go`. */
  readonly about?: string | undefined;
  readonly icon?: IconName | undefined;
}

const isPayment = ({ subject }: Waiting): boolean => subject?.__typename === 'Proposal' && subject.kind === 'PAYMENT';

/** Whether a payment is taken back, and not made. */
const isTakenBack = ({ subject }: Waiting): boolean =>
  subject?.__typename === 'Proposal' &&
  subject.terms.some(({ field, value }) => field === 'kind' && value === 'REVERSAL');

const kindsAboutPeople = ['CONTACT', 'CORRECTION', 'LOGIN', 'MANDATE', 'ROLE'];
const isPerson = ({ subject }: Waiting): boolean =>
  subject?.__typename === 'Proposal' && kindsAboutPeople.includes(subject.kind);

/** Whether money has to be paid back to a member. Other payments to enter are for a supplier or about a joint action. */
const isRefund = ({ command, subject }: Waiting): boolean =>
  command === 'enterPayments' &&
  subject?.__typename === 'AccountItem' &&
  subject.party?.__typename !== 'Supplier' &&
  !subject.paymentNotice;

/** How many people would get a code to sign in. */
const codesIn = ({ subject }: Waiting): number =>
  subject?.__typename === 'Proposal' && subject.kind === 'SIGN_IN'
    ? Number(subject.terms.find(({ field }) => field === 'people')?.value)
    : 0;

/** In the order of the API. Payments to confirm are shown as one entry, and so are refunds, people and codes. */
export function toDosOf(visit: MemberVisit, all: readonly Waiting[]): ToDo[] {
  const { t, linkTo } = visit;
  const payments = all.filter(isPayment);
  const codes = all.reduce((sum, one) => sum + codesIn(one), 0);
  const groups = [
    { count: all.filter(isPerson).length, title: 'people.confirm.task', href: linkTo('tasks'), icon: 'people' },
    { count: codes, title: 'people.confirm.kinds.SIGN_IN', href: linkTo('tasks'), icon: 'phone' },
    {
      count: payments.filter((one) => !isTakenBack(one)).length,
      title: 'home.tasks.confirmPayments',
      href: linkTo('money', 'confirm'),
      icon: 'money',
    },
    {
      count: payments.filter(isTakenBack).length,
      title: 'home.tasks.confirmReversals',
      href: linkTo('money', 'confirm'),
      icon: 'money',
    },
    { count: all.filter(isRefund).length, title: 'home.tasks.payRefunds', href: linkTo('money', 'pay'), icon: 'money' },
  ] as const;
  const isGrouped = (one: Waiting) => isPayment(one) || isRefund(one) || isPerson(one) || codesIn(one) > 0;
  return [
    ...withoutRepeats(all.filter((one) => !isGrouped(one)).flatMap((one) => toDoOf(visit, one))),
    ...groups.flatMap(({ count, title, ...rest }) => (count > 0 ? [{ title: t(title, { count }), ...rest }] : [])),
  ];
}

/** Shows equal tasks once, with their number: several answers from one paper are confirmed together. */
function withoutRepeats(all: readonly ToDo[]): ToDo[] {
  const groups = groupBy(all, ({ title, as, about, href }) => JSON.stringify([title, as, about, href]));
  return [...groups.values()].map((group) =>
    group.length === 1 ? group[0]! : { ...group[0]!, title: `${group[0]!.title} (${group.length})` },
  );
}

type Proposal = ResultOf<typeof proposalTaskFields>;

/** The joint action or quality mark that a proposal is about. */
export const titleAbout = ({ purchase, round, sale, consortium, campaign, asset, mark }: Proposal) =>
  (purchase ?? round ?? sale ?? consortium ?? campaign ?? asset ?? mark)?.title;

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
  SharedAsset: 'equipment',
};

const clusterTabs = { recordClusterStudy: ['organisation'], reportClusterFigure: [], reportFirmFigures: ['firms'] };

/** The path of the page on which a proposal is decided: of its joint action, mark or dispute, or else `tasks`. */
export function pathOf({
  kind,
  purchase,
  round,
  sale,
  consortium,
  campaign,
  asset,
  mark,
  subject,
}: Proposal): readonly string[] {
  if (subject?.__typename === 'Batch') return ['money', 'batches', subject.id];
  const subjectsByPage = {
    purchases: purchase,
    rounds: round ?? (isSupplyTerms({ subject }) ? subject : null),
    sales: sale,
    consortia: consortium,
    campaigns: campaign,
    marks: mark,
    equipment: asset,
    disputes: kind === 'DISPUTE' ? subject : null,
  };
  const [path = ['tasks']] = Object.entries(subjectsByPage).flatMap(([page, one]) => (one ? [[page, one.id]] : []));
  return path;
}

/**
 * The text of a task, and the page on which it is done. An `enterprise` is given if the viewer acts for a member, and
 * not as an officer.
 */
function toDoOf({ t, format, linkAs }: MemberVisit, { command, dueAt: due, enterprise, subject }: Waiting): ToDo | [] {
  const page = (...path: string[]): string => linkAs(enterprise?.id, ...path);
  const toDo = { due, as: enterprise?.name, icon: icons[subject?.__typename ?? ''] };
  /** An officer's step has a name of its own. A member is asked for an answer. */
  const stepOr = (textsAt: string, title: string) => {
    const step = enterprise
      ? undefined
      : t.optional(`${command === 'closeFunding' ? 'funding.steps' : textsAt}.${command}.title`);
    const go = t(command === 'pledge' ? 'home.tasks.pledge' : 'home.tasks.enterDemand');
    return step ? { ...toDo, as: title, title: step } : { ...toDo, title, go };
  };
  if (command === 'enterPayments' && subject?.__typename === 'AccountItem') {
    const href = page('money', 'items', subject.id);
    if (subject.paymentNotice)
      return { ...toDo, title: t('money.notice.task', { member: subject.party?.name ?? '' }), href };
    // A cost can be recorded without a supplier.
    const [amount, supplier] = [format.money(subject.open), subject.party?.name];
    const title = supplier ? t('home.tasks.paySupplier', { amount, supplier }) : t('home.tasks.payCost', { amount });
    return { ...toDo, as: subject.action?.title, title, href };
  }
  if (command === 'enterPayments')
    return {
      ...toDo,
      as: subject && 'title' in subject ? subject.title : undefined,
      title: t('home.tasks.enterPayment'),
      href: page('money', 'receive'),
    };
  switch (subject?.__typename) {
    case 'BulkPurchase': {
      const href = page('purchases', subject.id);
      const go = { registerDemand: t('home.tasks.enterDemand'), makeCommitment: t('home.tasks.viewPrice') }[
        enterprise ? (command ?? '') : ''
      ];
      if (go) return { ...toDo, title: subject.title, href, go };
      // The command can be any of the officers' steps. The cast names one of them for the types.
      return { ...toDo, as: subject.title, title: t(`purchase.steps.${command as 'closeDemand'}.title`), href };
    }
    case 'AccountItem': {
      if (command === 'openDispute')
        return { ...toDo, title: t('opening.task'), href: page('money'), go: t('opening.taskGo') };
      const title = t('home.tasks.pay', { amount: format.money(subject.open) });
      return {
        ...toDo,
        title,
        href: page('money'),
        go: t('home.tasks.howToPay'),
        about: subject.action?.title ?? subject.purpose ?? undefined,
      };
    }
    case 'Booking': {
      const { id = '', title } = subject.asset ?? {};
      const officersStep = enterprise ? undefined : t.optional(`equipment.steps.${command}.title`);
      return {
        ...toDo,
        ...(officersStep ? { as: title, title: officersStep } : { title, go: t('home.tasks.confirmBooking') }),
        href: page('equipment', id),
      };
    }
    case 'OrderRound': {
      const step = t.optional(`round.steps.${command}.title`);
      const texts = enterprise || !step ? { title: subject.title, go: step } : { as: subject.title, title: step };
      return { ...toDo, ...texts, href: page('rounds', subject.id) };
    }
    case 'JointSale':
      return { ...stepOr('sale.steps', subject.title), href: page('sales', subject.id) };
    case 'Campaign':
      return { ...stepOr('campaign.steps', subject.title), href: page('campaigns', subject.id) };
    case 'SharedAsset':
      return { ...stepOr('equipment.steps', subject.title), href: page('equipment', subject.id) };
    case 'Consortium':
      return {
        ...(enterprise
          ? { ...toDo, as: `${enterprise.name}, ${subject.title}`, title: t('consortium.sign.title') }
          : stepOr('consortium.steps', subject.title)),
        href: page('consortia', subject.id),
      };
    case 'QualityMark': {
      const title = command === 'recordMarkAudit' ? t('qualityMark.audit.title') : t('qualityMark.answer.reply');
      return { ...toDo, as: enterprise?.name ?? subject.title, title, href: page('marks', subject.id) };
    }
    case 'Meeting': {
      const go = command === 'castBallot' ? t('home.tasks.vote') : undefined;
      return { ...toDo, title: subject.title, href: page('meetings', subject.id), go };
    }
    case 'Cluster': {
      const step = command as keyof typeof clusterTabs;
      const href = page('clusters', subject.id, ...clusterTabs[step]);
      return { ...toDo, as: enterprise?.name ?? subject.name, title: t(`programme.tasks.${step}`), href };
    }
    case 'Dispute':
      return { ...toDo, as: subject.action?.title, title: t('dispute.task'), href: page('disputes', subject.id) };
    case 'Proposal': {
      return {
        ...toDo,
        as: titleAbout(subject),
        title: t(`approval.question.${questionOf(subject)}`),
        href: page(...pathOf(subject)),
      };
    }
    default:
      return [];
  }
}
