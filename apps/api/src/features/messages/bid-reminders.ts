// Sends suppliers the messages about a tender: a reminder of the deadline for bids, a moved deadline, and a request to
// bid again after the server was restored from a backup.
import { difference, uniq } from 'es-toolkit';
import {
  bookOf,
  ClaimMessage,
  isStillToBeSent,
  isTimeForMessage,
  listUntoldSuppliers,
  localTime,
  mostInMessage,
  RecordBidDeadlineTold,
  RecordMessageRefused,
  RecordMessageSent,
  RemindSuppliers,
  listSuppliersToRemind,
  type AwaitedReport,
  type Contact,
  type Purchase,
  type Tender,
} from '@jointly/domain';
import { ifSet, type Instant, type PersonId } from '@jointly/kernel';
import { wholeList, type AssociationDocument, type SupplierDocument } from '@jointly/read-models';
import type { BidReminderParts } from '@jointly/console-contract';
import type { ReadModels } from '@jointly/installation';
import type { Letter } from '@jointly/messages';
import { sendAsSystem } from '../../core/commands/as-system';
import { loadPurchase } from '../../core/queries/states';
import { restoredWhileSealed } from '../../core/queries/restored';
import { awaitReport } from './awaited-reports';
import { handOver, type Contacts, type DeliveryParts } from './hand-over';
import { loadMessages } from '../../core/queries/messages';
import { contactsFor } from './people';

type Dependencies = DeliveryParts & {
  /** The channel that is sending. A supplier gets a message only if this is its preferred channel. */
  readonly channel: Contact;
};

/** A message to the suppliers of one tender. */
interface Notice {
  /** Identifies the notice, so that a supplier gets it only once. */
  readonly key: string;
  readonly supplierIds: readonly string[];
  /** The reason for the notice: the time of a restore, or of a move of the deadline. A plain reminder has none. */
  readonly cause?: Pick<BidReminderParts, 'restoredAt' | 'movedAt'>;
  /** Runs after sending, to record the notice in the tender. Without it, `key` alone prevents a repeat. */
  readonly onSent?: (supplierId: string) => Promise<unknown>;
  /** The new deadline, if the notice tells of one. */
  readonly movedTo?: Instant;
}

type SentMessage = Readonly<{ personId: string; messageId: string; channel: Contact }>;

/** A notice with a function that writes its text. */
type WrittenNotice = Notice & { readonly purchaseId: string; readonly letter: () => Letter };

/** Lists the notices about a tender, each with the suppliers who are to get it. That may be no supplier at all. */
function listNotices({ purchaseId }: Purchase, tender: Tender, models: ReadModels): Notice[] {
  const { tenderId, closesAt, supplierIds, move } = tender;
  const now = models.clock.now();
  const restoredAt = restoredWhileSealed(tender, models);
  const suppliersUnawareOfMove = listUntoldSuppliers(tender, now);
  // Each move of the deadline gives new keys, so that suppliers are notified and reminded again.
  const deadlineKey = move ? `${tenderId} ${closesAt} ${move.at}` : tenderId;
  const moveNotice: Notice = {
    key: `${deadlineKey} moved`,
    supplierIds: suppliersUnawareOfMove,
    cause: ifSet({ movedAt: move?.at }),
    onSent: (id) => sendAsSystem(RecordBidDeadlineTold, { purchaseId, supplierIds: [id], closesAt }, models),
    movedTo: closesAt,
  };
  const reminder: Notice = {
    key: deadlineKey,
    supplierIds: difference(listSuppliersToRemind(tender, now), suppliersUnawareOfMove),
    onSent: (id) => sendAsSystem(RemindSuppliers, { purchaseId, supplierIds: [id] }, models),
  };
  const hasDeadlinePassed = closesAt <= now;
  if (!restoredAt || hasDeadlinePassed) return [moveNotice, reminder];
  const restoreNotice: Notice = { key: `${tenderId} ${restoredAt}`, supplierIds, cause: { restoredAt } };
  return [restoreNotice, moveNotice, reminder];
}

/**
 * Tells invited suppliers of a moved deadline for bids, reminds them on the day before the deadline, and asks them to
 * bid again after a restore. If no message reaches a supplier, an officer has to tell that supplier.
 * @returns whether the association has a tender, so that such a message can fall due
 */
export async function remindSuppliers(settings: AssociationDocument, dependencies: Dependencies): Promise<boolean> {
  const { installation, log } = dependencies;
  const models = installation.models.of(settings.id);
  let hasTender = false;
  for await (const notice of writeNotices(settings, dependencies)) {
    hasTender = true;
    for (const supplier of await models.directory.suppliersById(notice.supplierIds))
      await sendNotice(supplier, notice, settings, dependencies).catch(({ name: error }: Error) =>
        log.warn({ error }, 'a supplier could not be reminded'),
      );
  }
  return hasTender;
}

/** Yields the notices about all tenders of an association. */
async function* writeNotices(settings: AssociationDocument, { installation, letters }: DeliveryParts) {
  const { id: association, name, locale, timeZone } = settings;
  const models = installation.models.of(association);
  const { entries } = await models.bulkPurchases.actions(wholeList, { phases: ['POOLED', 'TENDERING'] });
  for (const { id: purchaseId, title } of entries) {
    const state = await loadPurchase(purchaseId, models);
    if (state.status !== 'UNDERWAY' || !state.tender) continue;
    // If the purchase is in the book of a consortium, the letter comes in the name of that consortium.
    const [consortium] = await models.consortia.consortiaById([bookOf(purchaseId)]);
    const letterParts = { association: consortium?.title ?? name, title, closesAt: state.tender.closesAt, timeZone };
    for (const notice of listNotices(state, state.tender, models)) {
      const letter = () => letters.bidReminder(locale ?? 'en', { ...letterParts, ...notice.cause });
      yield { ...notice, purchaseId, letter };
    }
  }
}

type LastMessage = Awaited<ReturnType<typeof loadMessages>>['last'];

/**
 * Lists the keys of the notices that a supplier has been sent. The log's state keeps only a supplier's last message. So
 * each message carries all keys in `about`: first the key of its own notice, and then those of earlier notices.
 */
function listSentKeys(lastMessage: LastMessage, now: Instant): readonly string[] {
  if (!lastMessage) return [];
  const keysOfEarlierNotices = lastMessage.about.slice(1);
  return isStillToBeSent(lastMessage, now) ? keysOfEarlierNotices : lastMessage.about;
}

/**
 * Sends a notice to one supplier. As with messages to people, only one server sends it, never at night, and a failed
 * one is retried at growing intervals.
 */
async function sendNotice(
  supplier: SupplierDocument,
  notice: WrittenNotice,
  settings: AssociationDocument,
  dependencies: Dependencies,
) {
  const { id: association, timeZone } = settings;
  const models = dependencies.installation.models.of(association);
  // A supplier can't stop messages.
  const noStoppedContacts: Contact[] = [];
  const contacts = contactsFor(supplier, noStoppedContacts, models);
  const now = models.clock.now();
  // Messages to suppliers are recorded like those to people, with the supplier's id as `personId`.
  const { id: personId } = supplier;
  const messages = await loadMessages(personId, models);
  if (contacts[0]?.contact !== dependencies.channel) return;
  const localHour = localTime(now, timeZone).hour;
  if (!isTimeForMessage(messages, now, localHour)) return;

  const { last: lastMessage } = messages;
  const wasRefused = lastMessage?.isRefused && lastMessage.about.includes(notice.key);
  if (wasRefused) return;
  const sentKeys = listSentKeys(lastMessage, now);
  // A notice that is recorded in the tender counts as sent only if the last message is done.
  const isRecordedInTender = notice.onSent !== undefined;
  const awaitsLastMessage = isRecordedInTender && !lastMessage?.isDone;
  const wasSent = sentKeys.includes(notice.key) && !awaitsLastMessage;
  if (wasSent) return;

  const about = uniq([notice.key, ...sentKeys]).slice(0, mostInMessage);
  const [claimEvent] = (await sendAsSystem(ClaimMessage, { personId, about }, models)).events;
  // A server claims a message in the log before it sends it. If no event comes back, another server was faster.
  if (!claimEvent) return;
  const messageId = claimEvent.data['messageId'] as string;
  await deliver(notice, contacts, { personId, channel: dependencies.channel, messageId }, models, dependencies);
}

/** Hands a notice over, and records that the message was sent or that all addresses were refused. */
async function deliver(
  notice: WrittenNotice,
  contacts: Contacts,
  sentMessage: SentMessage,
  models: ReadModels,
  { installation, log }: Dependencies,
) {
  const { personId, messageId } = sentMessage;
  const idempotencyKey = messageId;
  const sending = { personId, messageId, letter: notice.letter(), channels: installation.channels, log };
  const receipt = await handOver(contacts, sending);
  if (!receipt) {
    await sendAsSystem(RecordMessageRefused, sentMessage, models, idempotencyKey);
    return;
  }
  const { channel, doubt } = receipt;
  if (!doubt) await notice.onSent?.(personId);
  const { purchaseId, key, movedTo } = notice;
  const tender = { purchaseId, key, ...ifSet({ movedTo }) };
  await awaitReport(receipt, { personId: personId as PersonId, messageId, tender }, models, { installation, log });
  await sendAsSystem(RecordMessageSent, { ...sentMessage, channel }, models, idempotencyKey);
}

/** Replaces a lost text message by an e-mail, unless the deadline has moved again. */
export async function replaceSupplierMessage(
  { personId, messageId, tender }: AwaitedReport,
  settings: AssociationDocument,
  parts: DeliveryParts,
): Promise<void> {
  const { installation, log } = parts;
  const models = installation.models.of(settings.id);
  const [supplier] = await models.directory.suppliersById([personId]);
  if (!supplier) return;
  for await (const { key, letter, movedTo, onSent } of writeNotices(settings, parts)) {
    if (key !== tender?.key) continue;
    const sending = { personId, messageId, letter: letter(), channels: installation.channels, log };
    const receipt = await handOver(contactsFor(supplier, ['PHONE'], models), sending);
    if (receipt && movedTo) await onSent?.(personId);
  }
}
