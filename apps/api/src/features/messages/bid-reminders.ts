import { randomUUID } from 'node:crypto';
import { uniq } from 'es-toolkit';
import {
  bulkPurchaseStream,
  ClaimMessage,
  isOpen,
  isTimeForMessage,
  mostInMessage,
  RecordMessageRefused,
  RecordMessageSent,
  RemindSuppliers,
  toRemind,
  type BulkPurchaseState,
  type Contact,
} from '@jointly/domain';
import { ifSet, systemActor, type AssociationId, type JsonObject } from '@jointly/kernel';
import type { ActionDocument, AssociationDocument, SupplierDocument } from '@jointly/read-models';
import type { Logger } from 'pino';
import type { Installation, ReadModels } from '@jointly/installation';
import { AddressRefused, type Letter } from '@jointly/messages';
import { restoredDuring } from '../tender/restored';
import type { Letters } from './letters.service';
import { contactsFor, loadMessages } from './people';
import { localHour } from './tasks';

type Parts = Pick<Installation, 'channels' | 'models' | 'executor'> & {
  readonly log: Logger;
  readonly letters: Letters;
  /** Only suppliers are told for whom this is the first choice. */
  readonly channel: Contact;
};

/** A message to the suppliers of one tender. */
interface Notice {
  /** The same text for the same notice. */
  readonly key: string;
  readonly letter: () => Letter;
  /** Records more than that the message was sent. */
  readonly onSent?: (supplierId: string) => Promise<unknown>;
}

/**
 * Reminds invited suppliers on the day before the deadline for bids, and asks them to bid again after a restore.
 * Officers tell those whom no message reaches.
 */
export async function remindSuppliers(place: AssociationDocument, parts: Parts): Promise<void> {
  const { id: association, name, locale, timeZone } = place;
  const { letters, log } = parts;
  const models = parts.models.of(association);
  const tellAll = async (ids: readonly string[], notice: Notice): Promise<void> => {
    for (const supplier of await models.directory.suppliersById(ids))
      await tell(supplier, notice, place, parts).catch(({ name: error }: Error) =>
        log.warn({ error }, 'a supplier could not be reminded'),
      );
  };
  for (const { id: purchaseId, title } of await purchasesWithTender(models)) {
    const { state } = await models.load<BulkPurchaseState>(bulkPurchaseStream(association, purchaseId));
    if (state.status !== 'UNDERWAY' || !state.tender) continue;
    const { tenderId, closesAt, supplierIds } = state.tender;
    const letterOf = (more: object) => () =>
      letters.bidReminder(locale ?? 'en', { association: name, title, closesAt, timeZone, ...more });
    const restoredAt = restoredDuring(state.tender, models);
    if (restoredAt && models.clock.now() < closesAt)
      await tellAll(supplierIds, { key: `${tenderId} ${restoredAt}`, letter: letterOf({ restoredAt }) });
    await tellAll(toRemind(state.tender, models.clock.now()), {
      key: tenderId,
      letter: letterOf({}),
      onSent: (id) =>
        record(parts, association, RemindSuppliers.type, `${tenderId}_${id}`, { purchaseId, supplierIds: [id] }),
    });
  }
}

const record = (
  { executor }: Parts,
  association: AssociationId,
  type: string,
  idempotencyKey: string,
  data: JsonObject,
) => executor.execute({ type, association, actor: systemActor, idempotencyKey, data });

/** As with messages to people, only one server sends each, none at night, and a failed one is tried again ever more rarely. */
async function tell(supplier: SupplierDocument, notice: Notice, place: AssociationDocument, parts: Parts) {
  const { id: association, timeZone } = place;
  const models = parts.models.of(association);
  // Only people can stop messages. So none of the supplier's contacts is left out.
  const [reach] = contactsFor(supplier, [], models);
  const now = models.clock.now();
  // Messages to suppliers are recorded like those to people, with the supplier's id as `personId`.
  const { id: personId } = supplier;
  const messages = await loadMessages(personId, models);
  if (reach?.contact !== parts.channel || !isTimeForMessage(messages, now, localHour(timeZone, now))) return;
  // Only the last message is known, so it also names the notices that were sent before it.
  const { last } = messages;
  if (last?.isRefused && last.about.includes(notice.key)) return;
  const reminded = last && isOpen(last, now) ? last.about.slice(1) : (last?.about ?? []);
  if (!notice.onSent && reminded.includes(notice.key)) return;
  const about = uniq([notice.key, ...reminded]).slice(0, mostInMessage);
  const { events } = await record(parts, association, ClaimMessage.type, randomUUID(), { personId, about });
  if (events.length === 0) return;
  const messageId = events[0]!.data['messageId'] as string;
  const { contact: channel, address } = reach;
  const sent = { personId, messageId, channel };
  await parts.channels[channel]!(address, messageId, notice.letter()).catch(async (error: unknown) => {
    if (error instanceof AddressRefused) await record(parts, association, RecordMessageRefused.type, messageId, sent);
    throw error;
  });
  await notice.onSent?.(personId);
  await record(parts, association, RecordMessageSent.type, messageId, sent);
}

/** All purchases that may wait for bids, the newest first. They are read before the first reminder is sent. */
async function purchasesWithTender({ bulkPurchases }: ReadModels): Promise<ActionDocument[]> {
  const found: ActionDocument[] = [];
  for (let isMore = true; isMore;) {
    const after = found.at(-1)?.since;
    const page = { first: 100, ...ifSet({ after }) };
    const { entries, hasNextPage } = await bulkPurchases.actions(page, {
      phases: ['POOLED', 'TENDERING'],
    });
    found.push(...entries);
    isMore = hasNextPage;
  }
  return found;
}
