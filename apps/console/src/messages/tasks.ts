// Writes the paragraphs of a message that tell a person what to do. The message's input names the tasks to mention.
// Their details come from the API's list of tasks that still wait for the person (`Waiting`).
// A paragraph's `brief` replaces its `sentences` if a text message lacks room. `hasFigures` marks one with an amount or
// a deadline, for which a text message takes more segments.
import type { MessageContent } from '@jointly/console-contract';
import { orThrow } from '@jointly/kernel';
import { shorten } from '@jointly/messages';
import { isPastDueDay } from '../parts/money/days-overdue';
import { nameSubject } from '../parts/tasks/describe-task';
import { listToDos, toToDo, type ToDo } from '../parts/tasks/to-do';
import type { Waiting } from '../parts/tasks/to-do.query';
import type { MemberVisit } from '../visit';
import { withFullStop, withPrefix, type Paragraph } from './letter';
import { showBill, showRequest } from './lock-screen';
import { dealInWords, describeUnpriced, findDeal } from '../parts/deals/deal';

/** A task that the message is about. */
type NamedTask = MessageContent['tasks'][number];

const findWaiting = (waitingTasks: readonly Waiting[], task: NamedTask): Waiting | undefined =>
  waitingTasks.find(
    ({ subject, command, enterprise }) =>
      subject?.id === task.subjectId && command === task.command && enterprise?.id === task.enterpriseId,
  );

/**
 * Writes a paragraph for each task that the message is about and that is still waiting. Bills, requests and steps that
 * have their own texts for messages come first. The other tasks are worded as on the home page. Among those, the tasks
 * in which the person stands in for an officer come last.
 */
export function tasksInWords(visit: MemberVisit, waitingTasks: readonly Waiting[], input: MessageContent): Paragraph[] {
  const paragraphs: Paragraph[] = [];
  const ownTasks: Waiting[] = [];
  const standInTasks: Waiting[] = [];
  for (const task of input.tasks) {
    const waitingTask = findWaiting(waitingTasks, task);
    if (!waitingTask) continue;
    const paragraph =
      writeBill(visit, waitingTask, input, task) ??
      writeRequest(visit, waitingTask, input) ??
      writeStep(visit, waitingTask) ??
      writeSplit(visit, waitingTask, task);
    if (paragraph) {
      const finalParagraph = task.isRepeated ? withPrefix(visit.t('message.reminder'), paragraph) : paragraph;
      paragraphs.push({ ...finalParagraph, enterpriseId: task.enterpriseId });
    } else if (task.standsIn) {
      standInTasks.push(waitingTask);
    } else {
      ownTasks.push(waitingTask);
    }
  }
  return [
    ...paragraphs,
    ...listToDos(visit, ownTasks).map((toDo) => writeAsOnPage(visit, toDo, { standsIn: false })),
    ...listToDos(visit, standInTasks).map((toDo) => writeAsOnPage(visit, toDo, { standsIn: true })),
  ];
}

const requireToDo = (visit: MemberVisit, waitingTask: Waiting): ToDo =>
  orThrow(toToDo(visit, waitingTask), 'the page of a task');

function classifyBill(dueAt: string | null, { format }: MemberVisit): 'open' | 'overdue' | 'due' {
  if (dueAt === null) return 'open';
  return isPastDueDay(format, dueAt) ? 'overdue' : 'due';
}

/** The paragraph about a bill to pay, with its amount and its due date. Undefined for any other task. */
function writeBill(
  visit: MemberVisit,
  waitingTask: Waiting,
  { withAmounts }: MessageContent,
  { isRepeated }: NamedTask,
): Paragraph | undefined {
  const { t, format, linkAs } = visit;
  const { command, subject, dueAt, enterprise } = waitingTask;
  // A bill is an item on the member's account, whose task names no command.
  const isBill = command === null && subject?.__typename === 'AccountItem';
  if (!isBill) return undefined;
  const title = subject.action?.title ?? subject.purpose ?? t('message.bill.otherCharges');
  const values = { title, day: dueAt ? format.lastDay(dueAt) : '' };
  const billStatus = classifyBill(dueAt, visit);
  const amount = withAmounts && t('message.bill.amount', { amount: format.money(subject.open) });
  const briefHeadline = t(`message.bill.${billStatus}.subject`, { ...values, title: shorten(title) });
  return {
    headline: t(`message.bill.${billStatus}.subject`, values),
    sentences: [t(`message.bill.${billStatus}.text`, values), amount],
    brief: [withFullStop(billStatus === 'overdue' ? `${briefHeadline} (${values.day})` : briefHeadline), amount],
    hasFigures: true,
    onLockScreen: showBill(visit, subject.action?.title, billStatus !== 'overdue' && !isRepeated, values.day),
    debt: { bookId: subject.book?.id ?? null, amount: subject.open.amount },
    href: linkAs(enterprise?.id, 'money'),
    bill: billStatus === 'due' ? { title, afterInvoice: [t('message.bill.afterInvoice', values), amount] } : undefined,
  };
}

/** Writes what a member is asked to do. Returns undefined unless the text `request.<mutation>.subject` exists. */
function writeRequest(
  visit: MemberVisit,
  waitingTask: Waiting,
  { withAmounts }: MessageContent,
): Paragraph | undefined {
  const { t, format } = visit;
  const { command, dueAt, enterprise } = waitingTask;
  const values = { title: nameSubject(waitingTask) ?? '', time: dueAt ? format.dayAndTime(dueAt) : '' };
  const headline = enterprise && t.optional(`request.${command}.subject`, values);
  if (!headline) return undefined;
  // The task `giveProxy` is the invitation to a meeting. It names the meeting's time, and has no deadline to answer.
  const isInvitation = command === 'giveProxy';
  const deadline = isInvitation ? null : dueAt;
  const day = deadline && format.deadline(deadline);
  const withDeadline = (words: string) => (day ? t('message.withDeadline', { headline: words, day }) : words);
  const briefHeadline = t.optional(`request.${command}.subject`, { ...values, title: shorten(values.title) });
  const text = t.optional(`request.${command}.text`, values);
  const paragraph = {
    headline: withDeadline(headline),
    brief: [withFullStop(withDeadline(briefHeadline ?? headline))],
    hasFigures: Boolean(dueAt),
    sentences: [text, day && withFullStop(t('message.answerBy', { day }))],
    details: [withAmounts && describeUnpriced(visit, waitingTask)],
    href: requireToDo(visit, waitingTask).href,
    isInvitation: true,
    onLockScreen: showRequest(visit, waitingTask, text),
  };
  // A deal is the offer of a purchase, a sale or a fair, with its prices. It replaces the general sentences.
  const deal = withAmounts && findDeal(visit, waitingTask);
  if (!deal) return paragraph;
  return {
    ...paragraph,
    sentences: [dealInWords(visit, deal), deal.note, deal.deadline],
    brief: [dealInWords(visit, { ...deal, offer: shorten(deal.offer, 50) }), deal.deadline],
    hasFigures: true,
  };
}

const dueBy = ({ t }: MemberVisit, day: string): string => withFullStop(t('message.task.due', { day }));

/** Writes a step's deadline. Only three steps have one. For the others, `dueAt` says when something is expected. */
function writeStepDeadline({ format }: MemberVisit, { command, dueAt }: Waiting): string | undefined {
  if (!dueAt) return undefined;
  if (command === 'placeRoundOrder' || command === 'confirmPurchase') return format.deadline(dueAt);
  return command === 'enterPayments' ? format.lastDay(dueAt) : undefined;
}

/**
 * Writes the paragraph about an officer's next step in a purchase, an order round or a supply agreement. Returns
 * undefined unless the text `step.<mutation>.message` exists, which says what has led to the step.
 */
function writeStep(visit: MemberVisit, waitingTask: Waiting): Paragraph | undefined {
  const { t } = visit;
  const { command, subject } = waitingTask;
  if (!['BulkPurchase', 'OrderRound', 'SupplyAgreement'].includes(subject?.__typename ?? '')) return undefined;
  const text = t.optional(`step.${command}.message`, { title: nameSubject(waitingTask) ?? '' });
  if (!text) return undefined;
  const day = writeStepDeadline(visit, waitingTask);
  const paragraph = writeAsOnPage(visit, { ...requireToDo(visit, waitingTask), due: null }, { standsIn: false });
  const deadline = day && dueBy(visit, day);
  return { ...paragraph, sentences: [text, deadline], brief: [...paragraph.brief, deadline], hasFigures: Boolean(day) };
}

/** Names the member that asks, and leaves out the split's title, which nobody has checked yet. */
function writeSplit(visit: MemberVisit, waitingTask: Waiting, task: NamedTask): Paragraph | undefined {
  const { subject } = waitingTask;
  if (subject?.__typename !== 'Proposal' || subject.terms[0]?.value !== 'SplitExpense') return undefined;
  const { href, approvalHref } = requireToDo(visit, waitingTask);
  const title = visit.t('message.task.split', { name: visit.format.name(subject.member) });
  return writeAsOnPage(visit, { title, href, approvalHref }, task);
}

const longestTask = 80;

/** A task in the words of the home page. */
function writeAsOnPage(visit: MemberVisit, toDo: ToDo, { standsIn }: Pick<NamedTask, 'standsIn'>): Paragraph {
  const { as: about, title, go: request, due, href, approvalHref } = toDo;
  const { t, format } = visit;
  const task = [title, request].filter(Boolean).join('. ');
  const deadline = due && dueBy(visit, format.lastDay(due));
  // The title of a task about money can have an amount, so it stays whole.
  const isAboutMoney = toDo.icon === 'money';
  const briefTask = isAboutMoney ? task : [shorten(title ?? '', longestTask), request].filter(Boolean).join('. ');
  const briefHeadline = about ? t('message.task.subject', { about: shorten(about), task: briefTask }) : briefTask;
  return {
    headline: about ? t('message.task.subject', { about, task }) : task,
    sentences: [
      withFullStop(about ? t('message.task.about', { about, task }) : t('message.task.text', { task })),
      deadline,
      standsIn && t('message.task.standsIn'),
    ],
    brief: [withFullStop(briefHeadline), deadline],
    hasFigures: isAboutMoney || Boolean(due),
    href: approvalHref ?? href,
    isApproval: approvalHref !== undefined,
    onLockScreen: toDo.namesDebtor && { title: t('push.memberAccount') },
  };
}
