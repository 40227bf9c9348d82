// Turns topics into what is handed to a push service.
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
 * A newer notification about the same things replaces an older one, both at the push service and on the phone. The
 * service can read this text, so it is a keyed hash.
 */
export const hashSubjects = (secrets: Secrets, association: AssociationId, subjectIds: readonly string[]): string =>
  secrets.fingerprint(`push in ${association} about ${subjectIds.toSorted().join(' ')}`).slice(0, 32);

/**
 * A notification about approvals names all that wait, so these count as one subject. A reminder must not replace news
 * of the same joint action, and news of one booking not that of another.
 */
function nameSubject({ key, isApproval, news }: PushTopic): string {
  if (isApproval) return 'approvals';
  if (!news) return parseSubjectId(key);
  return news.became.startsWith('BOOKING_') ? `${news.subjectId} ${news.at}` : `${news.subjectId} news`;
}

export const listSubjects = (topics: readonly PushTopic[]): string[] => uniq(topics.map(nameSubject));

/** In seconds, until the last of the topics has lost its point. */
export const findLifetimeOfAll = (topics: readonly PushTopic[], now: Instant): number =>
  Math.ceil(Math.max(...topics.map((topic) => findLifetime(topic, now))) / 1_000);

export const toPush = (notification: Notification, header: Omit<Push, 'payload'>, isQuiet = false): Push => ({
  ...header,
  payload: JSON.stringify({ ...notification, tag: header.topic, isQuiet }),
});
