// The database tables of the directory.
import { documents, type Writers } from '@jointly/projections';
import { listed } from '../documents';
import type { ClusterDocument, FirmReportDocument, TrainingDocument } from './cluster-documents';
import type {
  AssociationDocument,
  EnterpriseDocument,
  MandateDocument,
  PersonDocument,
  SupplierDocument,
  UsedCodeDocument,
} from './documents';
import { interestTables } from './interests';

export const tables = {
  associations: documents<AssociationDocument>(),
  clusters: listed<ClusterDocument>(),
  trainings: documents<TrainingDocument, 'cluster'>({
    columns: { cluster: 'clusterId' },
    indexes: [['association', 'cluster']],
  }),
  firmReports: documents<FirmReportDocument, 'cluster' | 'year'>({
    columns: { cluster: 'clusterId', year: 'year' },
    indexes: [['association', 'cluster', 'year']],
  }),
  enterprises: listed<EnterpriseDocument, 'membership' | 'cluster' | 'isListed'>(
    { membership: 'membership', isListed: ({ originalId }) => (originalId ? 0 : 1), cluster: 'clusterId' },
    [[], ['cluster']],
  ),
  mandates: documents<MandateDocument, 'enterprise' | 'person'>({
    columns: { enterprise: 'enterpriseId', person: 'personId' },
    indexes: [
      ['association', 'person'],
      ['association', 'enterprise'],
    ],
  }),
  suppliers: listed<SupplierDocument>(),
  ...interestTables,
  persons: documents<PersonDocument>(),
  usedCodes: documents<UsedCodeDocument>(),
};

export type DirectoryTables = Writers<typeof tables>;
