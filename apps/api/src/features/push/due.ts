// Decides which push notification a device gets, and when.
//
// A "topic" is one thing to tell, such as a task or a piece of news. It is told once, and once more on the day before
// its deadline. A device remembers what it was told as a list of "marks": a short hash for the topic, and the same with
// "!" for its reminder. In this file, `open` has all topics that the person has now, and `due` those to send at once.
import { minBy, uniq } from 'es-toolkit';
import { isHourForMessages } from '@jointly/domain';
import { days, later, latest, millisecondsBetween, type Instant } from '@jointly/kernel';
import { markIfRepeated } from '../messages/tasks';
import type { Device } from './device';
import type { PushTopic } from './topics';

export interface Moment {
  readonly now: Instant;
  /** The hour by the association's clocks. */
  readonly hour: number;
  /** The hour that the person chose for messages. Reminders don't come earlier in the day. */
  readonly chosenHour: number;
  /** When the person last did something, if that was lately. */
  readonly findLastAction?: () => Instant | undefined;
}

export interface Plan {
  /** What to tell the device now. */
  readonly due: readonly PushTopic[];
  /** When something that waits for a pause to end can be sent. */
  readonly nextAt?: Instant | undefined;
  /** Set if it only updates a notification of a few minutes ago. If that is still shown, the phone does not ring again. */
  readonly isQuiet?: boolean;
}

/** What happens within this time after a notification is gathered into the next one. */
const usualPause = 3 * 60_000;
/** Several deals or approvals in a row become one notification too, but each still arrives within a minute. */
const shortPause = 45_000;
/** An officer who is at work finds the next step on the page. It is sent only if they leave it undone. */
const pauseAfterOwnAction = 10 * 60_000;

const reminderMark = ({ mark }: PushTopic): string => `${mark}!`;

const isDueWithin = ({ dueAt }: PushTopic, time: number, now: Instant): boolean =>
  dueAt !== null && millisecondsBetween(now, dueAt) < time;

/**
 * Lists the marks to save once these topics are told. If a reminder would follow within half a day, it is marked as
 * told too.
 */
export const listMarks = (topics: readonly PushTopic[], now: Instant): string[] =>
  topics.flatMap((topic) => (isDueWithin(topic, days(1.5), now) ? [topic.mark, reminderMark(topic)] : [topic.mark]));

/** The device's marks once it is told of `due`. A topic that has ended loses its mark, so it is told if it comes back. */
export function updateMarks({ told }: Device, open: readonly PushTopic[], due: readonly PushTopic[], now: Instant) {
  const openMarks = new Set(open.flatMap((topic) => [topic.mark, reminderMark(topic)]));
  return uniq([...told.filter((mark) => openMarks.has(mark)), ...listMarks(due, now)]);
}

export const recordAsPushed = (device: Device, open: readonly PushTopic[], due: readonly PushTopic[], at: Instant) => ({
  told: updateMarks(device, open, due, at),
  last: { at, marks: due.map(({ mark }) => mark) },
});

/** Whether the device can still get a notification about this topic, now or later. */
export const isLeftToTell = ({ told }: Device, topic: PushTopic): boolean =>
  !told.includes(topic.mark) || (topic.dueAt !== null && !told.includes(reminderMark(topic)));

/** Returns the topics to send to the device now, or else the time at which the next one may be sent. */
export function planPush(device: Device, open: readonly PushTopic[], moment: Moment): Plan {
  const { now, hour, chosenHour } = moment;
  if (!isHourForMessages(hour)) return { due: [] };
  const isOverdue = (topic: PushTopic) => isDueWithin(topic, 0, now);
  const needsReminder = (topic: PushTopic) =>
    hour >= chosenHour && isDueWithin(topic, days(1), now) && !isOverdue(topic);
  const untold = open
    .filter((topic) => isLeftToTell(device, topic) && (!device.told.includes(topic.mark) || needsReminder(topic)))
    .map((topic) => ({ topic, at: findEarliestTime(topic, device, open, moment) }));
  const first = minBy(untold, ({ at }) => Date.parse(at));
  if (!first || first.at > now) return { due: [], nextAt: first?.at };
  // Once one topic is due, those that only wait for the usual pause go with it.
  const due = untold
    .filter(({ topic, at }) => at <= now || !isOfficersStep(topic))
    .map(({ topic }) => markIfRepeated(topic, device.told.includes(topic.mark)));
  return due.some(({ isApproval }) => isApproval) ? withEarlierApprovals(device, open, due, now) : { due };
}

/** A notification about approvals replaces the one before it, so it also names those that still wait. */
function withEarlierApprovals({ last }: Device, open: readonly PushTopic[], due: PushTopic[], now: Instant): Plan {
  const earlier = open.filter(({ isApproval, mark }) => isApproval && !due.some((topic) => topic.mark === mark));
  const followsClosely = last !== undefined && now < later(last.at, usualPause);
  return { due: [...due, ...earlier], isQuiet: followsClosely && earlier.length > 0 };
}

/** Whether the topic is a task that the person has as an officer, and not for a firm. Approvals don't count. */
const isOfficersStep = ({ task, isApproval }: PushTopic): boolean =>
  task !== undefined && task.enterpriseId === undefined && !isApproval;

function findEarliestTime(topic: PushTopic, device: Device, open: readonly PushTopic[], moment: Moment): Instant {
  const { last, waitsUntil = moment.now } = device;
  const stillOpen = open.filter(({ mark }) => last?.marks.includes(mark));
  const afterPause = last ? latest(waitsUntil, later(last.at, choosePause(topic, stillOpen))) : waitsUntil;
  const actedAt = isOfficersStep(topic) ? moment.findLastAction?.() : undefined;
  return actedAt ? latest(afterPause, later(actedAt, pauseAfterOwnAction)) : afterPause;
}

/**
 * Returns how long after the device's last notification this topic may be sent. Approvals and invitations need no
 * pause, since other people wait for them. They get a short one if the person has not yet dealt with the previous one.
 * Warnings about sign-ins and officers' notices never wait.
 * @param stillOpen the topics of the last notification that are still open
 */
function choosePause(topic: PushTopic, stillOpen: readonly PushTopic[]): number {
  if (topic.isApproval) return stillOpen.some(({ isApproval }) => isApproval) ? shortPause : 0;
  if (topic.isInvitation) return stillOpen.some(({ isInvitation }) => isInvitation) ? shortPause : 0;
  const isWarning = Boolean(topic.lostPhone ?? topic.printedLinkId ?? topic.addedDeviceId);
  return isWarning || topic.notice ? 0 : usualPause;
}
