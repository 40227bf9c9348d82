// Stores what members owe each other, so that a member's debts are found without reading every record.
import { isEqual } from 'es-toolkit';
import { keyOfPair, listMemberDebts, noDebt, type MemberDebt } from '@jointly/domain';
import type { Currency } from '@jointly/kernel';
import { documents, type Documents } from '@jointly/projections';
import type { Listed } from '../documents';
import type { RecordedActionDocument } from './documents';

export interface MemberDebtDocument extends MemberDebt, Listed {
  readonly recordedActionId: string;
  readonly currency: Currency;
}

export const memberDebtTable = documents<MemberDebtDocument, 'record' | 'debtor' | 'creditor'>({
  columns: { record: 'recordedActionId', debtor: 'debtorId', creditor: 'creditorId' },
  indexes: [
    ['association', 'record'],
    ['association', 'debtor'],
    ['association', 'creditor'],
  ],
});

const listDebts = (record: RecordedActionDocument | undefined) =>
  listMemberDebts(record?.phase === 'RECORDED' ? record : undefined, record?.repayments);

/** A debt that has ended stays in the table, without amounts. */
export function storeMemberDebts(
  before: RecordedActionDocument | undefined,
  after: RecordedActionDocument,
  table: Documents<MemberDebtDocument>,
): void {
  const { id: recordedActionId, currency, since } = after;
  const store = (debt: MemberDebt) =>
    table.put(`${recordedActionId}/${keyOfPair(debt)}`, { ...debt, recordedActionId, currency, since });
  const earlierDebts = new Map(listDebts(before).map((debt) => [keyOfPair(debt), debt]));
  for (const debt of listDebts(after)) {
    if (!isEqual(debt, earlierDebts.get(keyOfPair(debt)))) store(debt);
    earlierDebts.delete(keyOfPair(debt));
  }
  for (const debt of earlierDebts.values()) store({ ...debt, ...noDebt });
}
