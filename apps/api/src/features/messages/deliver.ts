// Delivers a message that this server has claimed in the log, so that no other server sends it. The provider's receipt
// has a `doubt` if the provider may not have taken the message, and a `reportId` if a delivery report will follow.
// A message can tell a member of orders that an officer took by phone. `recordAsTold` begins the day to object to them.
import { RecordMessageRefused, RecordMessageSent, type AwaitedReport, type Contact } from '@jointly/domain';
import { ifSet, orThrow, type PersonId } from '@jointly/kernel';
import type { Letter } from '@jointly/messages';
import type { AssociationDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { sendAsSystem } from '../../core/commands/as-system';
import { awaitReport, recordAsTold } from './awaited-reports';
import { contactsAfter, handOver, type DeliveryParts, type Sending } from './hand-over';
import { listNoticeContacts } from './notices';
import { loadRecipient } from './people';

export type WrittenMessage = Pick<AwaitedReport, 'topics' | 'phoneOrders' | 'noticeId'> & { readonly letter: Letter };

export type AssociationContext = AssociationDocument & { readonly models: ReadModels };

/** Sends a message and records the result. If the preferred contact does not take it, the other one gets it. */
export async function deliver(
  written: WrittenMessage,
  context: AssociationContext,
  personId: PersonId,
  messageId: string,
  parts: DeliveryParts,
): Promise<void> {
  const { models } = context;
  const { letter, topics, noticeId, phoneOrders = [] } = written;
  const message = { personId, messageId, ...ifSet({ noticeId }) };
  const sending = prepareSending(letter, message, models, parts);
  const { contacts, isWarned } = await reloadContacts(context, personId, noticeId);
  // `handOver` tries one contact after the other. It returns nothing if no address exists, and throws for a retry.
  const receipt = await handOver(contacts, sending);
  if (!receipt) return;
  const { channel, doubt } = receipt;
  const sendToOthers = async () => {
    const current = await reloadContacts(context, personId, noticeId);
    return handOver(contactsAfter(channel, current.contacts), sending);
  };
  // `isWarned` means that the person's phone is reported as lost. The message then also goes to another contact.
  const copy = isWarned ? sendToOthers().catch(() => undefined) : undefined;
  // If a text message has gone by e-mail too, its loss would not matter.
  const isMailed = receipt.reportId !== undefined && (await copy) !== undefined;
  // An order by phone must not bind a member who may not have heard of it.
  const mayBeLost = Boolean(doubt ?? receipt.reportId) && !isMailed;
  if (!mayBeLost) await recordAsTold({ ...message, phoneOrders }, models);
  const followUp = isMailed ? { isMailed: true as const } : { phoneOrders };
  // After a crash before the last of these steps, the message is sent again, and that one's report is awaited.
  await awaitReport(receipt, { ...message, ...followUp, ...ifSet({ topics }) }, models, parts);
  await sendAsSystem(RecordMessageSent, { ...message, channel }, models, messageId);
  // Without `isFinal`, this marks only the message as failed, and not the address.
  if (doubt) await sendAsSystem(RecordMessageRefused, { personId, messageId, channel }, models);
}

export function prepareSending(
  letter: Letter,
  { personId, messageId }: Pick<AwaitedReport, 'personId' | 'messageId'>,
  models: ReadModels,
  { installation, log }: DeliveryParts,
): Sending {
  const onRefused = (channel: Contact) =>
    sendAsSystem(RecordMessageRefused, { personId, messageId, channel, isFinal: true }, models);
  return { personId, messageId, letter, channels: installation.channels, log, onRefused };
}

/** Reads a person again, since they may have changed their address or stopped messages in the meantime. */
export async function reloadContacts(context: AssociationContext, personId: PersonId, noticeId: string | undefined) {
  const { models } = context;
  const [person] = await models.directory.personsById([personId]);
  const recipient = await loadRecipient(context, orThrow(person, 'the recipient of a message'), models);
  if (noticeId) return { ...recipient, contacts: listNoticeContacts(recipient), isWarned: false };
  return recipient;
}
