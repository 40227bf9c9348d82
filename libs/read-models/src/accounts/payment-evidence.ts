// Keeps the evidence that is added to a payment after it was confirmed.
import type { AccountEvent } from '@jointly/domain';
import { sealedAt } from '@jointly/kernel';
import { omit } from 'es-toolkit';
import { documentKey, type FoldsInto } from '../documents';
import type { AccountTables } from './tables';
import { changedBy, changeItem } from './change-item';

export const evidenceFolds: FoldsInto<AccountTables, Extract<AccountEvent, { type: `PaymentEvidence${string}` }>> = {
  PaymentEvidenceAdded: (event, tables) => {
    const { itemId, evidence } = event.data;
    const addedEvidence = { ...evidence, uri: sealedAt(evidence.uri, event) };
    changeItem(itemId, event, tables, { addedEvidence, ...changedBy(event) });
  },
  PaymentEvidenceConfirmed: ({ association, data }, { items }) =>
    items.update(documentKey(association, data.itemId), ({ addedEvidence, ...item }) => ({
      ...omit(item, ['countedAt']),
      evidence: addedEvidence!,
    })),
  PaymentEvidenceRejected: ({ association, data }, { items }) =>
    items.update(documentKey(association, data.itemId), (item) => omit(item, ['addedEvidence'])),
};
