// Ids for the parts of a purchase that have none in the log. A client's cache needs them to merge answers.
import { ID } from '@nestjs/graphql';
import type { Static } from '@sinclair/typebox';
import { itemSchema } from '@jointly/domain';
import { partId } from '@jointly/kernel';
import { participantShape, type ParticipantDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';

export const itemId = defineField(itemSchema, 'id', {
  description: 'For caches. Items with equal fields share it. `node` does not find it.',
  type: ID,
  resolve: ({ name, specification, unit, unitDecimals }: Static<typeof itemSchema>): string =>
    partId('goods', name, JSON.stringify([specification, unit, unitDecimals])),
});

export const participantId = defineField(participantShape, 'id', {
  description: 'For caches: one for each member and purchase. `node` does not find it.',
  type: ID,
  resolve: ({ purchaseId, enterpriseId }: ParticipantDocument): string =>
    partId('participant', purchaseId, enterpriseId),
});
