// The notices of an association. They share one stream, so that their rate can be limited.
import type { Static } from '@sinclair/typebox';
import { daysBefore, streamId, type AssociationId, type Instant, type SealPlace } from '@jointly/kernel';
import { evolveByType } from '../../framework/fold-table';
import type { NoticeEvent, NoticeSent } from './events';

export const noticesStream = (association: AssociationId) => streamId('notices', association, 'main');

export interface SentNotice extends Readonly<Static<typeof NoticeSent.schema>>, SealPlace {
  readonly sentAt: Instant;
  readonly isWithdrawn?: true;
}

export interface NoticesState {
  /** The newest comes first. */
  readonly notices: readonly SentNotice[];
}

/** A notice's messages are given up after a day, and once it is withdrawn. */
export const isNoticeToDeliver = ({ sentAt, isWithdrawn }: SentNotice, now: Instant): boolean =>
  !isWithdrawn && sentAt > daysBefore(now, 1);

/** After a year, a notice is only in the log. With the limit on their rate, this bounds the state. */
export const isNoticeKept = ({ sentAt }: SentNotice, now: Instant): boolean => sentAt > daysBefore(now, 365);

/** Keeps the state small: recipients matter only while messages are sent. */
const withoutPastRecipients = (notice: SentNotice, now: Instant): SentNotice =>
  notice.recipientIds.length === 0 || isNoticeToDeliver(notice, now) ? notice : { ...notice, recipientIds: [] };

export const evolveNotices = evolveByType<NoticesState, NoticeEvent>({
  NoticeSent: ({ notices }, { data, stream, eventId, occurredAt: sentAt }) => ({
    notices: [
      { ...data, stream, eventId, sentAt },
      ...notices
        .filter((notice) => isNoticeKept(notice, sentAt))
        .map((notice) => withoutPastRecipients(notice, sentAt)),
    ],
  }),
  NoticeWithdrawn: ({ notices }, { data }) => ({
    notices: notices.map((notice) => (notice.noticeId === data.noticeId ? { ...notice, isWithdrawn: true } : notice)),
  }),
});
