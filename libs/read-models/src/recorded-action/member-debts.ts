// If one member paid for others in a recorded action, they owe it their shares. This file stores these debts, so that a
// member's debts are found without reading every record.
import { isEqual, omit } from 'es-toolkit';
import {
  findMemberDebt,
  keyOfPair,
  listConfirmedDebtors,
  listMemberDebts,
  noDebt,
  type MemberDebt,
  type RecordedActionEvent,
} from '@jointly/domain';
import type { Currency, Instant, Money } from '@jointly/kernel';
import { documents, type Documents, type RecordedOfType } from '@jointly/projections';
import type { Listed } from '../documents';
import type { RecordedActionDocument } from './documents';

/** The creditor's statement of how much a debtor has repaid in all. A later mark replaces it, and may be lower. */
interface Mark {
  readonly total: Money;
  readonly markedAt: Instant;
}

export interface MemberDebtDocument extends MemberDebt, Listed {
  readonly recordedActionId: string;
  readonly currency: Currency;
  readonly highestMark?: Mark;
  /** Set while the latest mark is below the highest one. It repeats the highest, and says when that was lowered. */
  readonly undone?: Mark & {
    readonly undoneAt: Instant;
    /** When a lowering last made the debtor owe more, or be owed less. */
    readonly reopenedAt?: Instant;
  };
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

/** Sets `hasConfirmedDebt` on the parts of the members that have confirmed a debt to a payer. */
export function withConfirmedDebts(record: RecordedActionDocument): RecordedActionDocument {
  const debtors = new Set(listConfirmedDebtors(record));
  const parts = record.parts.map((part) =>
    debtors.has(part.enterpriseId) ? { ...part, hasConfirmedDebt: true } : part,
  );
  return { ...record, parts };
}

/** Stores the debts that an event has changed. A debt that has ended stays in the table, without amounts. */
export function storeMemberDebts(
  before: RecordedActionDocument | undefined,
  after: RecordedActionDocument,
  table: Documents<MemberDebtDocument>,
): void {
  const { id: recordedActionId, currency, since } = after;
  const store = (debt: MemberDebt) => {
    const key = `${recordedActionId}/${keyOfPair(debt)}`;
    table.put(key, { ...table.get(key), ...debt, recordedActionId, currency, since });
  };
  const earlierDebts = new Map(listDebts(before).map((debt) => [keyOfPair(debt), debt]));
  for (const debt of listDebts(after)) {
    if (!isEqual(debt, earlierDebts.get(keyOfPair(debt)))) store(debt);
    earlierDebts.delete(keyOfPair(debt));
  }
  for (const debt of earlierDebts.values()) store({ ...debt, ...noDebt });
}

/**
 * Keeps the highest mark, so that a creditor can't reopen a debt without a trace. After marks of 100 and 60, `undone`
 * has the 100. A further mark of 80 leaves it there, and one of 100 removes it.
 */
export function noteMark(
  { data, recordedAt }: RecordedOfType<RecordedActionEvent, 'RepaymentMarked'>,
  before: RecordedActionDocument | undefined,
  table: Documents<MemberDebtDocument>,
): void {
  const { recordId, debtorId, enterpriseId: creditorId, total } = data;
  const key = `${recordId}/${keyOfPair({ debtorId, creditorId })}`;
  const debt = table.get(key);
  if (!debt) return;
  const { highestMark, undone } = debt;
  if (!highestMark || total.minor >= highestMark.total.minor)
    return table.put(key, { ...omit(debt, ['undone']), highestMark: { total, markedAt: recordedAt } });
  const earlierDebts = listDebts(before);
  // The mark is below the highest one. If it is above the previous one, it undoes nothing more.
  if (total.minor > findMemberDebt(earlierDebts, debtorId, creditorId).repaid) return;
  // A debtor that had repaid too much was owed the difference. A lower mark reduces that claim.
  const wasOwedBack = findMemberDebt(earlierDebts, creditorId, debtorId).open > 0;
  const reopening = (debt.open > 0 || wasOwedBack) && { reopenedAt: recordedAt };
  table.put(key, { ...debt, undone: { ...undone, ...highestMark, undoneAt: recordedAt, ...reopening } });
}
