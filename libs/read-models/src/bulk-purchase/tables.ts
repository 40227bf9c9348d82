// The database tables of the read model of bulk purchases.
import { documents, type Writers } from '@jointly/projections';
import { listed } from '../documents';
import type { ActionDocument, PurchaseDocument } from './documents';
import type { ParticipantDocument } from './participant-documents';

export const tables = {
  /** Purchases as lists of joint actions show them. */
  actions: listed<ActionDocument, 'phase' | 'cluster'>({ phase: 'phase', cluster: 'clusterId' }),
  /** The details of each purchase, without the members' own parts. */
  purchases: documents<PurchaseDocument>(),
  participants: listed<ParticipantDocument, 'purchase' | 'enterprise'>(
    { purchase: 'purchaseId', enterprise: 'enterpriseId' },
    [['purchase'], ['enterprise']],
  ),
};

export type BulkPurchaseTables = Writers<typeof tables>;
