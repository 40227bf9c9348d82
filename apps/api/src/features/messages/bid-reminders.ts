import { randomUUID } from 'node:crypto';
import {
  bulkPurchaseStream,
  ClaimMessage,
  isTimeForMessage,
  RecordMessageSent,
  RemindSuppliers,
  toRemind,
  type BulkPurchaseState,
} from '@jointly/domain';
import { systemActor, type AssociationId, type JsonObject } from '@jointly/kernel';
import type { ActionDocument, AssociationDocument, SupplierDocument } from '@jointly/read-models';
import type { Logger } from 'pino';
import type { Installation } from '@jointly/installation';
import type { Letters } from './letters';
import { messagesOf, contactsFor } from './people';
import { hourIn } from './tasks';

type Parts = Pick<Installation, 'channels' | 'models' | 'executor'> & {
  readonly log: Logger;
  readonly letters: Letters;
};

/**
 * Reminds invited suppliers on the day before the deadline for bids. Officers remind those whom no message reaches. As
 * with messages to people, only one server sends each, none at night, and a failed one is tried again ever more rarely.
 */
export async function remindSuppliers(associationDocument: AssociationDocument, parts: Parts): Promise<void> {
  const { id: association, name, locale, timeZone } = associationDocument;
  const { models, channels, executor, letters, log } = parts;
  const record = (type: string, idempotencyKey: string, data: JsonObject) =>
    executor.execute({ type, association, actor: systemActor, idempotencyKey, data });
  for (const { id: purchaseId, title } of await purchasesWithTender(association, models)) {
    const { state } = await models.load<BulkPurchaseState>(bulkPurchaseStream(association, purchaseId));
    if (state.status !== 'UNDERWAY') continue;
    const { tender } = state;
    const remind = async (supplier: SupplierDocument): Promise<void> => {
      // Only people can stop messages. So none of the supplier's contacts is left out.
      const [reach] = contactsFor(supplier, [], models);
      const now = models.clock.now();
      // Messages to suppliers are recorded like those to people, with the supplier's id as `personId`.
      const { id: personId } = supplier;
      const messages = await messagesOf(association, personId, models);
      if (!reach || !isTimeForMessage(messages, now, hourIn(timeZone, now))) return;
      const { tenderId, closesAt } = tender!;
      const { events } = await record(ClaimMessage.type, randomUUID(), { personId, about: [tenderId] });
      if (events.length === 0) return;
      const messageId = events[0]!.data['messageId'] as string;
      const { contact: channel, address } = reach;
      const letter = letters.bidReminder(locale ?? 'en', { association: name, title, closesAt, timeZone });
      await channels[channel]!(address, messageId, letter);
      await record(RemindSuppliers.type, `${tenderId}_${personId}`, { purchaseId, supplierIds: [personId] });
      await record(RecordMessageSent.type, messageId, { personId, messageId, channel });
    };
    for (const supplier of await models.directory.suppliersById(association, toRemind(tender, models.clock.now())))
      await remind(supplier).catch(({ name: error }: Error) => log.warn({ error }, 'a supplier could not be reminded'));
  }
}

/** All purchases that may wait for bids, the newest first. They are read before the first reminder is sent. */
async function purchasesWithTender(
  association: AssociationId,
  { bulkPurchases }: Parts['models'],
): Promise<ActionDocument[]> {
  const found: ActionDocument[] = [];
  for (let isMore = true; isMore;) {
    const after = found.at(-1)?.since;
    const page = { first: 100, ...(after !== undefined && { after }) };
    const { entries, hasNextPage } = await bulkPurchases.actions(association, page, {
      phases: ['POOLED', 'TENDERING'],
    });
    found.push(...entries);
    isMore = hasNextPage;
  }
  return found;
}
