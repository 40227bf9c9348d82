// Ids for the parts of a purchase that have none in the log. A client's cache needs them to merge answers.
import type { Static } from '@sinclair/typebox';
import { itemSchema } from '@jointly/domain';
import { participantShape, type ParticipantDocument } from '@jointly/read-models';
import { defineCacheId } from '../../core/fields/cache-id';

/** Items with equal fields have the same id. */
export const itemId = defineCacheId<Static<typeof itemSchema>>(itemSchema, 'goods', (item) => [
  item.name,
  JSON.stringify([item.specification, item.unit, item.unitDecimals]),
]);

export const participantId = defineCacheId<ParticipantDocument>(participantShape, 'participant', (participant) => [
  participant.purchaseId,
  participant.enterpriseId,
]);
