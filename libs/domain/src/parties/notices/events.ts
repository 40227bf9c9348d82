import { defineEvent, optional, personal, type EventOf } from '@jointly/kernel';
import { idSchema, listSchema, personalText, personIdSchema, textSchema } from '../../framework/schemas';

export const noticeTextSchema = personalText(textSchema(300));

export const NoticeSent = defineEvent(
  'NoticeSent',
  'An officer wrote a notice to those who take part in a joint action, or to all members.',
  {
    noticeId: idSchema,
    /** Absent for a notice to all members. */
    actionId: optional(idSchema),
    /** The author. */
    personId: personIdSchema,
    text: personal(noticeTextSchema, 'personId'),
    /** The people who get a message. Whoever joins later only finds the notice on the page. */
    recipientIds: listSchema(personIdSchema, 20_000),
  },
);

export const NoticeWithdrawn = defineEvent('NoticeWithdrawn', 'An officer took a notice off its page.', {
  noticeId: idSchema,
  actionId: optional(idSchema),
});

export type NoticeEvent = EventOf<typeof NoticeSent | typeof NoticeWithdrawn>;
