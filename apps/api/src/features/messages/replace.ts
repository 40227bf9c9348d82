// Replaces a lost text message by an e-mail. The log has no letters, so the message is written again.
import { noMessages, RecordMessageRefused, type AwaitedReport } from '@jointly/domain';
import { sendAsSystem } from '../../core/commands/as-system';
import { recordAsTold } from './awaited-reports';
import { prepareSending, reloadContacts, type AssociationContext, type WrittenMessage } from './deliver';
import { contactsAfter, handOver, type DeliveryParts } from './hand-over';
import { chooseNewsFinders } from './news/finders';
import { isNoticeWithdrawn, loadDueNotices } from './notices';
import { listPeople, sharedAddresses, type Recipient } from './people';
import { topicsFor } from './tasks';

export async function replaceMessage(lost: AwaitedReport, context: AssociationContext, parts: DeliveryParts) {
  const { personId, messageId, noticeId } = lost;
  const { models } = context;
  if (lost.isMailed) return;
  if (noticeId && (await isNoticeWithdrawn(noticeId, models))) return;
  const recipient = await reloadContacts(context, personId, noticeId);
  const contacts = contactsAfter('PHONE', recipient.contacts);
  if (contacts.length > 0) {
    const written = await writeAgain(lost, recipient, context, parts);
    if (!written) return;
    const sending = prepareSending(written.letter, lost, models, parts);
    const receipt = await handOver(contacts, sending).catch(() => undefined);
    // The time to object to an order by phone begins with the message that replaces the lost one.
    if (receipt) return recordAsTold({ ...written, personId, messageId }, models);
  }
  await sendAsSystem(RecordMessageRefused, { personId, messageId, channel: 'PHONE' }, models);
}

/** Leaves out what was done meanwhile. Returns undefined if nothing is left. */
async function writeAgain(
  { noticeId, topics: keys = [], since }: AwaitedReport,
  { personId, state, contacts }: Recipient,
  { id: association, locale, models }: AssociationContext,
  { letters }: DeliveryParts,
): Promise<WrittenMessage | undefined> {
  const { language = locale ?? 'en' } = state.choice;
  if (noticeId) {
    const notice = (await loadDueNotices(models, since)).find((due) => due.noticeId === noticeId);
    return notice && { letter: await letters.notice(notice, association, personId, language) };
  }
  const openTopics = await topicsFor(personId, models, () => chooseNewsFinders(models));
  const topics = openTopics.filter(({ key }) => keys.includes(key));
  const isShared = sharedAddresses(await listPeople(models), models);
  const withAmounts = !contacts.some(({ address }) => isShared(address));
  return letters.about(topics, { association, personId, state: noMessages, language, withAmounts });
}
