// Keeps the evidence that is added to a payment after it was confirmed.
import type { AccountEvent } from '@jointly/domain';
import { orThrow } from '@jointly/kernel';
import { omit } from 'es-toolkit';
import { dataWithSealPlaces, type FoldsInto } from '../documents';
import type { AccountTables } from './tables';
import { changedBy } from './items';

export const evidenceFolds: FoldsInto<AccountTables, Extract<AccountEvent, { type: `PaymentEvidence${string}` }>> = {
  PaymentEvidenceAdded: (event, tables) => {
    const { itemId, evidence: addedEvidence } = dataWithSealPlaces(event);
    tables.items.update(itemId, { addedEvidence, ...changedBy(event) });
  },
  PaymentEvidenceConfirmed: ({ data: { itemId } }, { items }) => {
    const { addedEvidence, ...item } = items.getOrThrow(itemId);
    const evidence = orThrow(addedEvidence, 'the evidence that was added to a payment');
    // With evidence, the payment counts from the day on which it was paid, so `countedAt` is dropped.
    items.put(itemId, { ...omit(item, ['countedAt']), evidence });
  },
  PaymentEvidenceRejected: ({ data: { itemId } }, { items }) =>
    items.put(itemId, omit(items.getOrThrow(itemId), ['addedEvidence'])),
};
