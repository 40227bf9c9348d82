// If one member paid for others in a recorded action, it marks how much each has repaid. This checks that it marked no
// more than it was owed. Otherwise it would seem to owe the rest back.
import { findMemberDebt, listMemberDebts, type RecordedAction, type RecordedActionEvent } from '@jointly/domain';
import type { RecordedEvent } from '@jointly/kernel';
import type { History } from '../history';
import { fault, type Remark } from './check';

/** It is called before the event is added to the history. */
export function repaymentRemarks(event: RecordedEvent, history: History): Remark[] {
  const { type, data, stream } = event as RecordedEvent<RecordedActionEvent>;
  if (type !== 'RepaymentMarked' && type !== 'DebtGivenUp') return [];
  const { current, repayments } = history.at(stream).state as RecordedAction;
  const debt = findMemberDebt(listMemberDebts(current, repayments), data.debtorId, data.enterpriseId);
  const owed = debt.repaid + debt.givenUp + debt.open + debt.unconfirmed;
  const marked = type === 'DebtGivenUp' ? 'given up' : 'marked as repaid';
  return data.total.minor > owed ? [fault(`more is ${marked} than the member was owed`)] : [];
}
