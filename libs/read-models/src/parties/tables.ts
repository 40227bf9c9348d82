// The database tables of the directory.
import { documents, type Writers } from '@jointly/projections';
import type { ClusterDocument, FirmReportDocument, TrainingDocument } from './cluster-documents';
import type {
  AssociationDocument,
  EnterpriseDocument,
  MandateDocument,
  PersonDocument,
  SupplierDocument,
  UsedCodeDocument,
} from './documents';

export const tables = {
  associations: documents<AssociationDocument>(),
  clusters: documents<ClusterDocument, 'since'>({
    columns: { since: 'since' },
    indexes: [['association', 'since']],
  }),
  trainings: documents<TrainingDocument, 'cluster'>({
    columns: { cluster: 'clusterId' },
    indexes: [['association', 'cluster']],
  }),
  firmReports: documents<FirmReportDocument, 'cluster' | 'year'>({
    columns: { cluster: 'clusterId', year: 'year' },
    indexes: [['association', 'cluster', 'year']],
  }),
  enterprises: documents<EnterpriseDocument, 'since' | 'membership' | 'cluster' | 'isListed'>({
    columns: {
      since: 'since',
      membership: 'membership',
      isListed: ({ originalId }) => (originalId ? 0 : 1),
      cluster: 'clusterId',
    },
    indexes: [
      ['association', 'since'],
      ['association', 'cluster', 'since'],
    ],
  }),
  mandates: documents<MandateDocument, 'enterprise' | 'person'>({
    columns: { enterprise: 'enterpriseId', person: 'personId' },
    indexes: [
      ['association', 'person'],
      ['association', 'enterprise'],
    ],
  }),
  suppliers: documents<SupplierDocument, 'since'>({
    columns: { since: 'since' },
    indexes: [['association', 'since']],
  }),
  persons: documents<PersonDocument>(),
  usedCodes: documents<UsedCodeDocument>(),
};

export type DirectoryTables = Writers<typeof tables>;
