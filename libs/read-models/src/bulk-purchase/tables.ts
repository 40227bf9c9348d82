// The database tables of the read model of bulk purchases.
import { documents, type Writers } from '@jointly/projections';
import type { ActionDocument, ParticipantDocument, PurchaseDocument } from './documents';

export const tables = {
  /** Purchases as lists of joint actions show them. */
  actions: documents<ActionDocument, 'since' | 'phase' | 'cluster'>({
    columns: { since: 'since', phase: 'phase', cluster: 'clusterId' },
    indexes: [['association', 'since']],
  }),
  /** The details of each purchase, without the members' own parts. */
  purchases: documents<PurchaseDocument>(),
  participants: documents<ParticipantDocument, 'purchase' | 'enterprise' | 'since'>({
    columns: {
      purchase: 'purchaseId',
      enterprise: 'enterpriseId',
      since: 'since',
    },
    indexes: [
      ['association', 'purchase', 'since'],
      ['association', 'enterprise', 'since'],
    ],
  }),
};

export type BulkPurchaseTables = Writers<typeof tables>;
