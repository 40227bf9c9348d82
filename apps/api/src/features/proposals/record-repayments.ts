// Whoever approves a correction or a withdrawal sees what was repaid so far, and what will be owed back.
import {
  calculateRecordShares,
  findMemberDebt,
  listChanges,
  listMemberDebts,
  type FieldChange,
  type RecordChange,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { money } from '@jointly/kernel';
import { loadRecordedAction } from '../../core/queries/states';

export async function loadRepayments(
  recordId: string,
  { after, currency }: RecordChange,
  models: ReadModels,
): Promise<FieldChange[]> {
  const record = await loadRecordedAction(recordId, models);
  if (record.status === 'ABSENT' || !record.repayments) return [];
  // Without confirmations, only what is owed back is open.
  const parts = after ? calculateRecordShares(after, currency).map((share) => ({ ...share, answer: 'NONE' })) : [];
  const debts = listMemberDebts(after && { ...after, parts }, record.repayments);
  const repayments = record.repayments.map(({ debtorId, creditorId, total }) => ({
    debtorId,
    creditorId,
    repaid: total,
    owedBack: money(findMemberDebt(debts, creditorId, debtorId).open, currency),
  }));
  return listChanges({}, { repayments }, {});
}
