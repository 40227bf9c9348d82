// Says what a person has to do.
import type { MessageInput } from '@jointly/console-contract';
import { orThrow } from '@jointly/kernel';
import { nameSubject } from '../parts/tasks/describe-task';
import { listToDos, toToDo, type ToDo } from '../parts/tasks/to-do';
import type { Waiting } from '../parts/tasks/to-do.query';
import type { MemberVisit } from '../visit';
import { withFullStop, withPrefix, type Paragraph } from './letter';

/** A task that the message is about. */
type NamedTask = MessageInput['tasks'][number];

const findWaiting = (waitingTasks: readonly Waiting[], task: NamedTask): Waiting | undefined =>
  waitingTasks.find(
    ({ subject, command, enterprise }) =>
      subject?.id === task.subjectId && command === task.command && enterprise?.id === task.enterpriseId,
  );

/**
 * Writes a paragraph for each task that the message is about and that is still waiting. Bills, requests and steps that
 * have texts for messages come first. The others are worded as on the home page, and those in which the person stands
 * in for somebody come last.
 */
export function tasksInWords(visit: MemberVisit, waitingTasks: readonly Waiting[], input: MessageInput): Paragraph[] {
  const paragraphs: Paragraph[] = [];
  const ownTasks: Waiting[] = [];
  const standInTasks: Waiting[] = [];
  for (const task of input.tasks) {
    const waiting = findWaiting(waitingTasks, task);
    if (!waiting) continue;
    const paragraph = writeBill(visit, waiting, input) ?? writeRequest(visit, waiting) ?? writeStep(visit, waiting);
    if (paragraph) {
      const worded = task.isRepeated ? withPrefix(visit.t('message.reminder'), paragraph) : paragraph;
      paragraphs.push({ ...worded, enterpriseId: task.enterpriseId });
    } else if (task.standsIn) {
      standInTasks.push(waiting);
    } else {
      ownTasks.push(waiting);
    }
  }
  return [
    ...paragraphs,
    ...listToDos(visit, ownTasks).map((toDo) => writeAsOnPage(visit, toDo, { standsIn: false })),
    ...listToDos(visit, standInTasks).map((toDo) => writeAsOnPage(visit, toDo, { standsIn: true })),
  ];
}

const requireToDo = (visit: MemberVisit, waiting: Waiting): ToDo =>
  orThrow(toToDo(visit, waiting), 'the page of a task');

function classifyBill(dueAt: string | null, now: string): 'open' | 'overdue' | 'due' {
  if (dueAt === null) return 'open';
  return Date.parse(dueAt) <= Date.parse(now) ? 'overdue' : 'due';
}

/** The paragraph about a bill to pay, with its amount and its due date. Undefined for any other task. */
function writeBill(visit: MemberVisit, waiting: Waiting, { withAmounts }: MessageInput): Paragraph | undefined {
  const { t, format, linkAs } = visit;
  const { command, subject, dueAt, enterprise } = waiting;
  if (command !== null || subject?.__typename !== 'AccountItem') return undefined;
  const title = subject.action?.title ?? subject.purpose ?? t('message.bill.otherCharges');
  const values = { title, day: dueAt ? format.lastDay(dueAt) : '' };
  const standing = classifyBill(dueAt, format.now);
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

/** What a member is asked to do, if there are texts `request.<mutation>.subject` and `.text`. */
function writeRequest(visit: MemberVisit, waiting: Waiting): Paragraph | undefined {
  const { t, format } = visit;
  const { command, dueAt, enterprise } = waiting;
  const values = { title: nameSubject(waiting) ?? '', time: dueAt ? format.dayAndTime(dueAt) : '' };
  const headline = enterprise && t.optional(`request.${command}.subject`, values);
  if (!headline) return undefined;
  // An invitation to a meeting names its time, and needs no answer.
  const day = dueAt && command !== 'giveProxy' && format.deadline(dueAt);
  return {
    headline: day ? t('message.withDeadline', { headline, day }) : headline,
    sentences: [t.optional(`request.${command}.text`, values), day && withFullStop(t('message.answerBy', { day }))],
    href: requireToDo(visit, waiting).href,
  };
}

const dueBy = ({ t }: MemberVisit, day: string): string => withFullStop(t('message.task.due', { day }));

/** Writes the deadline of a step. The dates of other steps only say when goods or payments are expected. */
function writeStepDeadline({ format }: MemberVisit, { command, dueAt }: Waiting): string | undefined {
  if (!dueAt) return undefined;
  if (command === 'placeRoundOrder' || command === 'confirmPurchase') return format.deadline(dueAt);
  return command === 'enterPayments' ? format.lastDay(dueAt) : undefined;
}

/** An officer's step in a purchase or a round, if `step.<mutation>.message` says what has led to it. */
function writeStep(visit: MemberVisit, waiting: Waiting): Paragraph | undefined {
  const { t } = visit;
  const { command, subject } = waiting;
  if (!['BulkPurchase', 'OrderRound', 'SupplyAgreement'].includes(subject?.__typename ?? '')) return undefined;
  const text = t.optional(`step.${command}.message`, { title: nameSubject(waiting) ?? '' });
  if (!text) return undefined;
  const day = writeStepDeadline(visit, waiting);
  const paragraph = writeAsOnPage(visit, requireToDo(visit, waiting), { standsIn: false });
  return { ...paragraph, sentences: [text, day && dueBy(visit, day)] };
}

/** A task in the words of the home page. */
function writeAsOnPage(visit: MemberVisit, toDo: ToDo, { standsIn }: Pick<NamedTask, 'standsIn'>): Paragraph {
  const { as: about, title, go, due, href } = toDo;
  const { t, format } = visit;
  const task = [title, go].filter(Boolean).join('. ');
  return {
    headline: about ? t('message.task.subject', { about, task }) : task,
    sentences: [
      withFullStop(about ? t('message.task.about', { about, task }) : t('message.task.text', { task })),
      due && dueBy(visit, format.lastDay(due)),
      standsIn && t('message.task.standsIn'),
    ],
    href,
  };
}
