// Says what a person has to do.
import type { MessageInput } from '@jointly/console-contract';
import { nameSubject } from '../parts/tasks/describe-task';
import { listToDos, toToDo, type ToDo } from '../parts/tasks/to-do';
import type { Waiting } from '../parts/tasks/to-do.query';
import type { MemberVisit } from '../visit';
import { withFullStop, withPrefix, type Paragraph } from './letter';

/**
 * The tasks among `all` that the message is about. Bills, requests and steps that have texts for messages come first.
 * The others are worded as on the home page, and those in which the person stands in for somebody come last.
 */
export function tasksInWords(visit: MemberVisit, all: readonly Waiting[], input: MessageInput): Paragraph[] {
  const chosen = input.tasks.flatMap((task) => {
    const waiting = all.find(
      ({ subject, command, enterprise }) =>
        subject?.id === task.subjectId && command === task.command && enterprise?.id === task.enterpriseId,
    );
    if (!waiting) return [];
    // The paragraph of a task that has texts of its own for messages.
    const own = writeBill(visit, waiting, input) ?? writeRequest(visit, waiting) ?? writeStep(visit, waiting);
    return { ...task, waiting, own };
  });
  const asOnPage = (standsIn: boolean): Paragraph[] => {
    const tasks = chosen.filter((one) => !one.own && one.standsIn === standsIn).map(({ waiting }) => waiting);
    return listToDos(visit, tasks).map((toDo) => writeAsOnPage(visit, toDo, standsIn));
  };
  const withSentences = chosen.flatMap(({ own, isRepeated, enterpriseId }) =>
    own ? { ...(isRepeated ? withPrefix(visit.t('message.reminder'), own) : own), enterpriseId } : [],
  );
  return [...withSentences, ...asOnPage(false), ...asOnPage(true)];
}

/** The paragraph about a bill to pay, with its amount and its due date. Undefined for any other task. */
function writeBill(visit: MemberVisit, waiting: Waiting, { withAmounts }: MessageInput): Paragraph | undefined {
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
    href: toToDo(visit, waiting)!.href,
  };
}

const dueBy = ({ t }: MemberVisit, day: string): string => withFullStop(t('message.task.due', { day }));

/** An officer's step in a purchase or a round, if `step.<mutation>.message` says what has led to it. */
function writeStep(visit: MemberVisit, waiting: Waiting): Paragraph | undefined {
  const { t, format } = visit;
  const { command, subject, dueAt } = waiting;
  if (!['BulkPurchase', 'OrderRound', 'SupplyAgreement'].includes(subject?.__typename ?? '')) return undefined;
  const text = t.optional(`step.${command}.message`, { title: nameSubject(waiting) ?? '' });
  if (!text) return undefined;
  // The other dates are those on which goods or payments are expected.
  const hasDeadline = command === 'placeRoundOrder' || command === 'confirmPurchase';
  const day = dueAt && (hasDeadline ? format.deadline(dueAt) : command === 'enterPayments' && format.lastDay(dueAt));
  return { ...writeAsOnPage(visit, toToDo(visit, waiting)!, false), sentences: [text, day && dueBy(visit, day)] };
}

/** A task in the words of the home page. */
function writeAsOnPage(visit: MemberVisit, { as: about, title, go, due, href }: ToDo, standsIn: boolean): Paragraph {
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
