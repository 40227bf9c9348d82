// Says what a person has to do.
import type { MessageInput } from '@jointly/console-contract';
import { toDosOf, type ToDo, type Waiting } from '../parts/tasks/to-do';
import type { MemberVisit } from '../visit';
import { withFullStop, type Paragraph } from './letter';

/** The tasks of members that have sentences of their own. */
const requests = [
  'registerDemand',
  'makeCommitment',
  'setBasket',
  'pledge',
  'promiseToSell',
  'confirmBooking',
  'castBallot',
  'signStatutes',
  'openDispute',
] as const;

/** The tasks among `all` that the message is about. */
export function tasksInWords(visit: MemberVisit, all: readonly Waiting[], input: MessageInput): Paragraph[] {
  const chosen = input.tasks.flatMap((task) => {
    const isIt = ({ subject, command, enterprise }: Waiting): boolean =>
      subject?.id === task.subjectId && command === task.command && enterprise?.id === task.enterpriseId;
    const waiting = all.find(isIt);
    return waiting
      ? [
          {
            ...task,
            waiting,
            own: billOf(visit, waiting, input) ?? requestOf(visit, waiting) ?? stepOf(visit, waiting),
          },
        ]
      : [];
  });
  const others = (standsIn: boolean): Paragraph[] => {
    const tasks = chosen.filter((one) => !one.own && one.standsIn === standsIn).map(({ waiting }) => waiting);
    return toDosOf(visit, tasks).map((toDo) => otherTask(visit, toDo, standsIn));
  };
  const ofMembers = chosen.flatMap(({ own, isRepeated, enterpriseId }) =>
    own ? [{ ...(isRepeated ? asReminder(visit, own) : own), enterpriseId }] : [],
  );
  return [...ofMembers, ...others(false), ...others(true)];
}

function asReminder({ t }: MemberVisit, paragraph: Paragraph): Paragraph {
  const prefix = t('message.reminder');
  return { ...paragraph, headline: `${prefix} ${paragraph.headline}`, sentences: [prefix, ...paragraph.sentences] };
}

/** A deadline at midnight is named by its last day, and any other with its time. */
function deadline({ format }: MemberVisit, at: string): string {
  return format.timeField(at).endsWith('T00:00') ? format.lastDay(at) : `${format.day(at)}, ${format.time(at)}`;
}

/** Each bill has its own amount and its own day. */
function billOf(visit: MemberVisit, waiting: Waiting, { withAmounts }: MessageInput): Paragraph | undefined {
  const { t, format, linkAs } = visit;
  const { command, subject, dueAt, enterprise } = waiting;
  if (command !== null || subject?.__typename !== 'AccountItem') return undefined;
  const title = subject.action?.title ?? subject.purpose ?? t('message.bill.otherCharges');
  const values = { title, day: dueAt ? format.lastDay(dueAt) : '' };
  const standing = dueAt === null ? 'open' : Date.parse(dueAt) <= Date.parse(format.now) ? 'overdue' : 'due';
  const { paymentReference: reference } = subject;
  const amount = withAmounts && t('message.bill.amount', { amount: format.money(subject.open) });
  return {
    headline: t(`message.bill.${standing}.subject`, values),
    sentences: [t(`message.bill.${standing}.text`, values), amount],
    details: [reference && t('message.bill.reference', { reference }), t('message.bill.howToPay')],
    href: linkAs(enterprise?.id, 'money'),
    bill: standing === 'due' ? { title, afterInvoice: [t('message.bill.afterInvoice', values), amount] } : undefined,
  };
}

function requestOf(visit: MemberVisit, waiting: Waiting): Paragraph | undefined {
  const { t } = visit;
  const { command, subject, dueAt, enterprise } = waiting;
  const request = enterprise && requests.find((one) => one === command);
  const [toDo] = request ? toDosOf(visit, [waiting]) : [];
  if (!request || !toDo) return undefined;
  const title = subject && 'title' in subject ? subject.title : (toDo.title ?? '');
  const [headline, day] = [t(`message.request.${request}.subject`, { title }), dueAt && deadline(visit, dueAt)];
  return {
    headline: day ? t('message.withDeadline', { headline, day }) : headline,
    sentences: [t(`message.request.${request}.text`, { title }), day && withFullStop(t('message.answerBy', { day }))],
    href: toDo.href,
  };
}

const dueBy = ({ t }: MemberVisit, day: string): string => withFullStop(t('message.task.due', { day }));

/** An officer's step in a purchase or a round, with what has led to it. */
function stepOf(visit: MemberVisit, waiting: Waiting): Paragraph | undefined {
  const { t, format } = visit;
  const { command, subject, dueAt } = waiting;
  if (subject?.__typename !== 'BulkPurchase' && subject?.__typename !== 'OrderRound') return undefined;
  const text = t.optional(`message.step.${command}`, { title: subject.title });
  const [toDo] = toDosOf(visit, [waiting]);
  if (!text || !toDo) return undefined;
  // The other dates are those on which goods or payments are expected.
  const hasDeadline = command === 'placeRoundOrder' || command === 'confirmPurchase';
  const day = dueAt && (hasDeadline ? deadline(visit, dueAt) : command === 'enterPayments' && format.lastDay(dueAt));
  return { ...otherTask(visit, toDo, false), sentences: [text, day && dueBy(visit, day)] };
}

/** A task in the words of the home page, such as an officer's next step. */
function otherTask(visit: MemberVisit, { as: about, title = '', go, due, href }: ToDo, standsIn: boolean): Paragraph {
  const { t } = visit;
  const task = [title, go].filter(Boolean).join('. ');
  return {
    headline: about ? t('message.task.subject', { about, task }) : task,
    sentences: [
      withFullStop(about ? t('message.task.about', { about, task }) : t('message.task.text', { task })),
      due && dueBy(visit, visit.format.lastDay(due)),
      standsIn && t('message.task.standsIn'),
    ],
    href,
  };
}
