// Decides when a person gets a message about waiting tasks.
import { daysAfter, later, type Instant } from '@jointly/kernel';
import { isStillToBeSent, findLastDoneMessage, nextTry, type MessagesState } from './state';

/** A task of a person. */
export interface Task {
  /** Identifies the task. It is built from the subject, the mutation, for whom the task is done, and the deadline. */
  readonly key: string;
  readonly dueAt: string | null;
  readonly isApproval?: boolean;
  /** Set for an invitation to a member, on a channel that costs nothing. */
  readonly isInvitation?: boolean;
}

/** The first and the last hour of the day in which messages are sent. */
const firstHour = 7;
const lastHour = 20;
/** The hour of the daily message, for a person who has chosen none. */
export const defaultMessageHour = 8;
const millisecondsBetweenMessages = 3_600_000;
/** The shorter pause before a message that asks for an approval or invites a member, in milliseconds. */
export const pauseBeforeApproval = 5 * 60_000;

export const isHourForMessages = (hour: number): boolean => hour >= firstHour && hour <= lastHour;

/**
 * Whether a person can get any message now: not between 21 and 7 o'clock, and only after a pause. A message that could
 * not be sent is tried again earlier. `hour` is the hour in the association's time zone.
 */
export function isTimeForMessage(
  { last }: MessagesState,
  now: Instant,
  hour: number,
  pause = millisecondsBetweenMessages,
): boolean {
  if (!isHourForMessages(hour)) return false;
  // A message that `isOld` was never sent, so it does not use up the hour.
  if (!last || last.isOld) return true;
  const earliestTime = isStillToBeSent(last, now) ? nextTry(last) : later(last.triedAt, pause);
  return now >= earliestTime;
}

/**
 * Whether a person gets a message about these tasks now.
 *
 * - Urgent tasks are announced once, immediately. A task is urgent if it is due within a day. A task without a deadline
 *   is urgent too, because other people wait for it.
 * - A new invitation is announced immediately too.
 * - All other tasks are announced at the hour that the person chose, and again on the day before their deadline.
 */
export function isMessageDue(state: MessagesState, tasks: readonly Task[], now: Instant, hour: number): boolean {
  const { last, choice } = state;
  const isInvited = hasNewInvitation(state, tasks);
  const pause = isInvited || hasOnlyNewApprovals(state, tasks) ? pauseBeforeApproval : millisecondsBetweenMessages;
  if (tasks.length === 0 || !isTimeForMessage(state, now, hour, pause)) return false;
  // The last message could not be sent yet.
  if (last && isStillToBeSent(last, now)) return true;
  if (isInvited) return true;
  const isChosenHour = hour === (choice.hour ?? defaultMessageHour);
  return selectTasksToAnnounce(tasks, state, now).some((task) => isChosenHour || isUrgent(task, now));
}

/** Somebody waits for each approval. But a person who has not answered the last request gains nothing by another. */
function hasOnlyNewApprovals({ last }: MessagesState, tasks: readonly Task[]): boolean {
  const approvals = tasks.filter(({ isApproval }) => isApproval);
  return approvals.length > 0 && !approvals.some(({ key }) => last?.about.includes(key));
}

function hasNewInvitation(state: MessagesState, tasks: readonly Task[]): boolean {
  const toldKeys = findLastDoneMessage(state)?.about ?? [];
  return tasks.some(({ key, isInvitation }) => isInvitation && !toldKeys.includes(key));
}

const isUrgent = ({ dueAt }: Task, at: Instant): boolean => dueAt === null || dueAt < daysAfter(at, 1);

/** The tasks that a message names: those that the person was not told of, and those that have become urgent since. */
export function selectTasksToAnnounce<SomeTask extends Task>(
  tasks: readonly SomeTask[],
  state: MessagesState,
  now: Instant,
): SomeTask[] {
  const lastMessage = findLastDoneMessage(state);
  return tasks.filter((task) => {
    if (!lastMessage?.about.includes(task.key)) return true;
    const hasBecomeUrgent = isUrgent(task, now) && !isUrgent(task, lastMessage.triedAt);
    return hasBecomeUrgent;
  });
}
