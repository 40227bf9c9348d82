// Finds people's tasks about bills: delegates pay them, and bookkeepers check the payments that members report.
import { isLapsedNotice } from '@jointly/domain';
import { orThrow } from '@jointly/kernel';
import { findDeadline, wholeList } from '@jointly/read-models';
import type { FindTasks } from '../joint-actions/tasks';
import { inKeptBooks } from './kept-books';
import { listOpenBills } from './open-items.fields';

/** Lists a task for each undisputed bill of the viewer's enterprises (`own`). Paying needs no command here. */
export const findBillsToPay: FindTasks = async ({ own, models }) =>
  (await listOpenBills(own, models))
    .filter(({ disputeId }) => disputeId === null)
    .map((bill) => ({ command: null, dueAt: findDeadline(bill), subjectId: bill.id, enterpriseId: bill.partyId }));

/** The payments that members have reported. Nobody checks the payment of an enterprise for which they act. */
export const findPaymentsToCheck = inKeptBooks(async (book, { own: ownEnterprises, models }) => {
  const { entries: bills } = await models.accounts.items(wholeList, { book, open: true, isReportedPaid: true });
  const billsOfOthers = bills.filter(({ partyId }) => !ownEnterprises.some((id) => id === partyId));
  return billsOfOthers.flatMap(({ id, paymentNotice }) => {
    const notice = orThrow(paymentNotice, 'the notice on a bill that was reported as paid');
    if (isLapsedNotice(notice, models.clock.now())) return [];
    return { command: 'enterPayments', dueAt: notice.pauseEndsAt, subjectId: id };
  });
});
