// All that the rest of the system needs to know about bulk purchases.
import { defineKind } from '../../framework/kind';
import { bulkPurchase } from './aggregate';
import { bulkPurchaseEvents } from './events';
import { bulkPurchaseFacts } from './facts';
import { bulkPurchaseResults } from './results';
import { purchaseProposals } from './proposals';
import { purchaseRefusals } from './refusals';
import { settlementProcess } from './settlement';

export const bulkPurchaseKind = defineKind({
  refusals: ['Bulk purchases', purchaseRefusals],
  aggregates: [bulkPurchase],
  topic: 'BUYING',
  events: bulkPurchaseEvents,
  facts: bulkPurchaseFacts,
  results: bulkPurchaseResults,
  proposals: purchaseProposals,
  process: settlementProcess,
});
