// Delivers a message that this server has claimed.
import type { Logger } from 'pino';
import { RecordMessageRefused, RecordMessageSent, type Contact } from '@jointly/domain';
import { ifSet, orThrow, type PersonId } from '@jointly/kernel';
import type { AssociationDocument } from '@jointly/read-models';
import type { Installation, ReadModels } from '@jointly/installation';
import { sendAsSystem } from '../../core/commands/as-system';
import type { DeliveryReports } from './delivery-reports.service';
import { contactsAfter, handOver, type Sending } from './hand-over';
import type { Letters } from './letters.service';
import { isNoticeWithdrawn, listNoticeContacts } from './notices';
import { loadRecipient } from './people';

type WrittenMessage = Omit<NonNullable<Awaited<ReturnType<Letters['about']>>>, 'link'> & { readonly noticeId?: string };

export interface DeliveryParts {
  readonly installation: Installation;
  readonly log: Logger;
  readonly reports: DeliveryReports;
}

type AssociationContext = AssociationDocument & { readonly models: ReadModels };

/** Sends a message and records the result. If the preferred contact does not take it, the other one gets it. */
export async function deliver(
  { letter, whenSent, noticeId }: WrittenMessage,
  context: AssociationContext,
  personId: PersonId,
  messageId: string,
  { installation, log, reports }: DeliveryParts,
): Promise<void> {
  const { models } = context;
  const onRefused = (channel: Contact) =>
    sendAsSystem(RecordMessageRefused, { personId, messageId, channel, isFinal: true }, models);
  const sending: Sending = { personId, messageId, letter, channels: installation.channels, log, onRefused };
  const { contacts, isWarning } = await reloadContacts(context, personId, noticeId);
  const receipt = await handOver(contacts, sending);
  if (!receipt) return;
  const { channel, doubt } = receipt;
  const sendToOthers = async () => {
    const current = await reloadContacts(context, personId, noticeId);
    return handOver(contactsAfter(channel, current.contacts), sending).catch(() => undefined);
  };
  // A warning about a lost phone also goes to the person's other contacts.
  const copy = isWarning ? sendToOthers().catch(() => undefined) : undefined;
  // An order by phone must not bind a member who may not have heard of it.
  const recordedCommands = doubt ? [] : await recordAsTold(whenSent, personId, models);
  await sendAsSystem(RecordMessageSent, { personId, messageId, channel, ...ifSet({ noticeId }) }, models, messageId);
  const recordLoss = () => sendAsSystem(RecordMessageRefused, { personId, messageId, channel }, models);
  if (doubt) await recordLoss();
  reports.watch(receipt, async () => {
    if (noticeId && (await isNoticeWithdrawn(noticeId, models))) return;
    const secondReceipt = await (copy ?? sendToOthers());
    if (!secondReceipt) await recordLoss();
    for (const { typeIfLost: type, data } of recordedCommands)
      await sendAsSystem({ type }, { ...data, personId }, models);
    // The time to object begins again with the message that replaces the lost one.
    if (secondReceipt) await recordAsTold(whenSent, personId, models);
  });
}

/** Returns the commands that had an effect. One has none if another delegate of the member was told first. */
async function recordAsTold(commands: WrittenMessage['whenSent'], personId: PersonId, models: ReadModels) {
  const recordedCommands: WrittenMessage['whenSent'] = [];
  for (const command of commands) {
    const { events } = await sendAsSystem(command, { ...command.data, personId }, models);
    if (events.length > 0) recordedCommands.push(command);
  }
  return recordedCommands;
}

/** Reads a person again, since they may have changed their address or stopped messages in the meantime. */
async function reloadContacts(context: AssociationContext, personId: PersonId, noticeId: string | undefined) {
  const { models } = context;
  const [person] = await models.directory.personsById([personId]);
  const recipient = await loadRecipient(context, orThrow(person, 'the recipient of a message'), models);
  if (noticeId) return { contacts: listNoticeContacts(recipient), isWarning: false };
  return { contacts: recipient.contacts, isWarning: recipient.isWarned };
}
