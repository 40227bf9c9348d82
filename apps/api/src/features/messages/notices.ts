// Turns officers' notices into messages. A notice is a message of its own: it does not wait for the hourly pause, and
// is never shortened to make room for tasks.
import { bookOf, isNoticeToDeliver, noticesStream, type NoticesState } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { sealedAt, type PersonId } from '@jointly/kernel';
import { inGsm, shorten } from '@jointly/messages';
import { flatMapAsync } from 'es-toolkit';
import { requireAssociation } from '../../core/queries/states';
import { Viewer } from '../../core/rights/viewer';
import { loadActionTitle } from '../joint-actions/news';
import type { Recipient } from './people';

export const loadNotices = async ({ association, load }: ReadModels) =>
  (await load<NoticesState>(noticesStream(association))).state.notices;

/** Leaves out the contacts on which the person stopped messages. `contacts` has them while a phone is reported lost. */
export const listNoticeContacts = ({ contacts, state }: Recipient) =>
  contacts.filter(({ contact }) => !state.choice.stopped.includes(contact));

export const chooseNoticeContact = (recipient: Recipient) => listNoticeContacts(recipient)[0];

const longestName = 40;

/** Finds who speaks about what. The text message, `short`, is the same for everybody, so its cost is known before. */
export async function wordNotice(text: string, actionId: string | undefined, author: PersonId, models: ReadModels) {
  const [consortium] = await models.consortia.consortiaById([bookOf(actionId ?? '')]);
  const association = consortium?.title ?? (await requireAssociation(models)).name;
  const hasOwnTitle = actionId !== undefined && actionId !== consortium?.id;
  const title = hasOwnTitle ? await loadActionTitle(actionId, await Viewer.of(author, models), models) : '';
  const heading = [association, title]
    .filter(Boolean)
    .map((name) => shorten(name, longestName))
    .join(', ');
  return { association, title, text, short: inGsm(`${heading}: ${text}`) };
}

export type DueNotice = Awaited<ReturnType<typeof loadDueNotices>>[number];

/** Loads the notices whose messages may still have to be sent, the oldest first. */
export async function loadDueNotices(models: ReadModels, now = models.clock.now()) {
  const notices = (await loadNotices(models)).filter((notice) => isNoticeToDeliver(notice, now));
  return flatMapAsync(notices.toReversed(), async (notice) => {
    const { noticeId, actionId, personId, recipientIds } = notice;
    const text = models.name(sealedAt(notice.text, notice));
    if (text === null) return [];
    const [author] = await models.directory.personsById([personId]);
    const words = await wordNotice(text, actionId, personId, models);
    const authorName = models.name(author?.name ?? null) ?? '';
    return [
      {
        noticeId,
        actionId,
        authorId: personId,
        recipientIds: new Set(recipientIds),
        words: { ...words, author: authorName },
      },
    ];
  });
}

export const isNoticeWithdrawn = async (id: string, models: ReadModels): Promise<boolean> =>
  (await loadNotices(models)).some(({ noticeId, isWithdrawn }) => noticeId === id && isWithdrawn);
