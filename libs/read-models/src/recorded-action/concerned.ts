// Says which members a recorded action is about. A "split" is a record that a member entered to share an expense.
import { compact } from 'es-toolkit';
import type { EnterpriseId } from '@jointly/kernel';
import type { RecordedActionDocument, RecordVersionDocument } from './documents';

/** The members that have a share in this version, or that paid the supplier for the others. */
export const listNamed = ({ parts, paidBy = [] }: RecordVersionDocument): EnterpriseId[] =>
  [...parts, ...paidBy].map(({ enterpriseId }) => enterpriseId);

/** The author of a split, and the members that an approved version names. Only these members learn of a split. */
export function listConcerned(record: RecordedActionDocument): EnterpriseId[] {
  const approvedVersions = record.approvedAt ? [record, ...record.earlierVersions] : [];
  return compact([record.split?.by, ...approvedVersions.flatMap(listNamed)]);
}
