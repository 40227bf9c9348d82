// Sends suppliers the messages about a tender: a reminder of the deadline for bids, a moved deadline, and a request to
// bid again after the server was restored from a backup.
import { difference, uniq } from 'es-toolkit';
import {
  bookOf,
  ClaimMessage,
  isOpen,
  isTimeForMessage,
  listUntoldSuppliers,
  localTime,
  mostInMessage,
  RecordBidDeadlineTold,
  RecordMessageRefused,
  RecordMessageSent,
  RemindSuppliers,
  listSuppliersToRemind,
  type Contact,
  type Purchase,
  type Tender,
} from '@jointly/domain';
import { ifSet, orThrow } from '@jointly/kernel';
import { wholeList, type AssociationDocument, type SupplierDocument } from '@jointly/read-models';
import type { BidReminderParts } from '@jointly/console-contract';
import type { Logger } from 'pino';
import type { Installation, ReadModels } from '@jointly/installation';
import { AddressRefused, type Letter } from '@jointly/messages';
import { sendAsSystem } from '../../core/commands/as-system';
import { loadPurchase } from '../../core/queries/states';
import { restoredWhileSealed } from '../../core/queries/restored';
import type { Letters } from './letters.service';
import { loadMessages } from '../../core/queries/messages';
import { contactsFor } from './people';

type Dependencies = Pick<Installation, 'channels' | 'models'> & {
  readonly log: Logger;
  readonly letters: Letters;
  /** The channel that is sending. A supplier gets a message only if this is its preferred channel. */
  readonly channel: Contact;
};

/** A message to the suppliers of one tender. */
interface Notice {
  /** Identifies the notice, so that a supplier gets it only once. */
  readonly key: string;
  readonly supplierIds: readonly string[];
  /** Why it is sent, unless it is the reminder. */
  readonly cause?: Pick<BidReminderParts, 'restoredAt' | 'movedAt'>;
  /** Runs after sending, to record the notice in the tender. Without it, `key` alone prevents a repeat. */
  readonly onSent?: (supplierId: string) => Promise<unknown>;
}

type SentMessage = Readonly<{ personId: string; messageId: string; channel: Contact }>;

type WrittenNotice = Notice & { readonly letter: () => Letter };

function listNotices({ purchaseId }: Purchase, tender: Tender, models: ReadModels): Notice[] {
  const { tenderId, closesAt, supplierIds, move } = tender;
  const now = models.clock.now();
  const restoredAt = restoredWhileSealed(tender, models);
  const unawareOfMove = listUntoldSuppliers(tender, now);
  const deadlineKey = move ? `${tenderId} ${closesAt} ${move.at}` : tenderId;
  const moveNotice: Notice = {
    key: `${deadlineKey} moved`,
    supplierIds: unawareOfMove,
    cause: ifSet({ movedAt: move?.at }),
    onSent: (id) => sendAsSystem(RecordBidDeadlineTold, { purchaseId, supplierIds: [id], closesAt }, models),
  };
  const reminder: Notice = {
    key: deadlineKey,
    supplierIds: difference(listSuppliersToRemind(tender, now), unawareOfMove),
    onSent: (id) => sendAsSystem(RemindSuppliers, { purchaseId, supplierIds: [id] }, models),
  };
  if (!restoredAt || closesAt <= now) return [moveNotice, reminder];
  const restoreNotice: Notice = { key: `${tenderId} ${restoredAt}`, supplierIds, cause: { restoredAt } };
  return [restoreNotice, moveNotice, reminder];
}

/**
 * Tells invited suppliers of a moved deadline for bids, reminds them on the day before it, and asks them to bid again
 * after a restore. Officers tell those whom no message reaches.
 */
export async function remindSuppliers(settings: AssociationDocument, dependencies: Dependencies): Promise<void> {
  const { id: association, name, locale, timeZone } = settings;
  const { letters, log } = dependencies;
  const models = dependencies.models.of(association);
  const { entries } = await models.bulkPurchases.actions(wholeList, { phases: ['POOLED', 'TENDERING'] });
  for (const { id: purchaseId, title } of entries) {
    const state = await loadPurchase(purchaseId, models);
    if (state.status !== 'UNDERWAY' || !state.tender) continue;
    const [owner] = await models.consortia.consortiaById([bookOf(purchaseId)]);
    const letterParts = { association: owner?.title ?? name, title, closesAt: state.tender.closesAt, timeZone };
    for (const notice of listNotices(state, state.tender, models)) {
      const letter = () => letters.bidReminder(locale ?? 'en', { ...letterParts, ...notice.cause });
      for (const supplier of await models.directory.suppliersById(notice.supplierIds))
        await sendNotice(supplier, { ...notice, letter }, settings, dependencies).catch(({ name: error }: Error) =>
          log.warn({ error }, 'a supplier could not be reminded'),
        );
    }
  }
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
  const models = dependencies.models.of(association);
  // Only people can stop messages. So none of the supplier's contacts is left out.
  const [firstContact] = contactsFor(supplier, [], models);
  const now = models.clock.now();
  // Messages to suppliers are recorded like those to people, with the supplier's id as `personId`.
  const { id: personId } = supplier;
  const messages = await loadMessages(personId, models);
  if (firstContact?.contact !== dependencies.channel) return;
  if (!isTimeForMessage(messages, now, localTime(now, timeZone).hour)) return;
  // Only the last message is known, so its `about` also has the keys of the notices that were sent before it.
  const { last } = messages;
  const wasRefused = last?.isRefused && last.about.includes(notice.key);
  if (wasRefused) return;
  // A message that is still open was not delivered, so its own key, the first, does not count as sent.
  const sentKeys = last && isOpen(last, now) ? last.about.slice(1) : (last?.about ?? []);
  const wasSent = sentKeys.includes(notice.key) && (!notice.onSent || last?.isDone);
  if (wasSent) return;
  const about = uniq([notice.key, ...sentKeys]).slice(0, mostInMessage);
  const [claimEvent] = (await sendAsSystem(ClaimMessage, { personId, about }, models)).events;
  // Without an event, another server has claimed the message.
  if (!claimEvent) return;
  const { contact: channel, address } = firstContact;
  const messageId = claimEvent.data['messageId'] as string;
  await deliver(notice, address, { personId, channel, messageId }, models, dependencies);
}

async function deliver(
  notice: WrittenNotice,
  address: string,
  sent: SentMessage,
  models: ReadModels,
  dependencies: Dependencies,
) {
  const { personId, channel, messageId } = sent;
  const send = orThrow(dependencies.channels[channel], 'the channel of a message');
  const sending = send(address, messageId, notice.letter());
  const { doubt } = await sending.catch(async (error: unknown) => {
    if (error instanceof AddressRefused) await sendAsSystem(RecordMessageRefused, sent, models, messageId);
    throw error;
  });
  if (doubt) dependencies.log.warn({ why: doubt }, 'a text message to a supplier may be lost; it is not sent again');
  else await notice.onSent?.(personId);
  await sendAsSystem(RecordMessageSent, sent, models, messageId);
}
