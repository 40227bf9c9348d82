// If one member paid for others in a recorded action, they repay it directly. Whoever approves a correction or a
// withdrawal of that record sees what was repaid so far, and what will be owed back. If a member has repaid 100 and its
// share falls to 70, it is owed 30 back.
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

/**
 * Lists the repayments as lines among the proposal's changes. `after` is the proposed version, which a withdrawal
 * lacks.
 */
export async function loadRepayments(
  recordId: string,
  { after, currency }: RecordChange,
  models: ReadModels,
): Promise<FieldChange[]> {
  const record = await loadRecordedAction(recordId, models);
  if (record.status === 'ABSENT' || !record.repayments) return [];
  // The new shares are taken as unconfirmed. Then nobody owes a share yet, and all that is open is owed back.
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
