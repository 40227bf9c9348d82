// Builds the message for a push service. Besides its text, it has a lifetime, for which the service keeps it for a
// phone that is offline, and a tag, by which a newer notification replaces an older one. Both follow from the
// notification's "topics", which are the tasks and news that it tells of.
import { uniq } from 'es-toolkit';
import type { Notification } from '@jointly/console-contract';
import { days, millisecondsBetween, type AssociationId, type Instant } from '@jointly/kernel';
import type { Push } from '@jointly/messages';
import type { Secrets } from '@jointly/privacy';
import { parseSubjectId } from '../messages/tasks';
import type { PushTopic } from './topics';

/** Push services keep nothing for longer than four weeks. */
const longestLifetime = days(28);

/** A topic without a coming deadline stays news for a week. */
function findLifetime({ dueAt }: PushTopic, now: Instant): number {
  const timeLeft = dueAt === null ? 0 : millisecondsBetween(now, dueAt);
  return timeLeft > 0 ? Math.min(timeLeft, longestLifetime) : days(7);
}

/**
 * Returns the tag of a notification. A newer one with the same tag replaces it, both at the push service and on the
 * phone. The service can read the tag, so it is a keyed hash that reveals no ids.
 */
export const hashSubjects = (secrets: Secrets, association: AssociationId, subjectIds: readonly string[]): string =>
  secrets.fingerprint(`push in ${association} about ${subjectIds.toSorted().join(' ')}`).slice(0, 32);

/**
 * Names what a topic is about, and so decides which notifications replace each other. All approvals are one subject,
 * since each notification lists all that wait. A reminder must not replace news of the same joint action, and news of
 * one booking must not replace that of another, so these get different names.
 */
function nameSubject({ key, isApproval, news }: PushTopic): string {
  if (isApproval) return 'approvals';
  if (!news) return parseSubjectId(key);
  return news.became.startsWith('BOOKING_') ? `${news.subjectId} ${news.at}` : `${news.subjectId} news`;
}

export const listSubjects = (topics: readonly PushTopic[]): string[] => uniq(topics.map(nameSubject));

/** The number of seconds for which a push service should keep the notification: the longest lifetime of its topics. */
export const findLifetimeOfAll = (topics: readonly PushTopic[], now: Instant): number =>
  Math.ceil(Math.max(...topics.map((topic) => findLifetime(topic, now))) / 1_000);

export const toPush = (notification: Notification, header: Omit<Push, 'payload'>, isQuiet = false): Push => ({
  ...header,
  payload: JSON.stringify({ ...notification, tag: header.topic, isQuiet }),
});
