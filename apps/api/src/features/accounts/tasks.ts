import { isLapsedNotice } from '@jointly/domain';
import { wholeList } from '@jointly/read-models';
import type { FindTasks } from '../joint-actions/tasks';
import { inKeptBooks } from './kept-books';
import { loadBills } from './open-items.fields';

/** What the viewer's enterprises owe and do not dispute. */
export const findBillsToPay: FindTasks = async ({ own, models }) =>
  (await loadBills(own, models))
    .filter(({ disputeId }) => disputeId === null)
    .map(({ id: subjectId, dueAt, partyId: enterpriseId }) => ({ command: null, dueAt, subjectId, enterpriseId }));

/** The payments that members have reported. Nobody checks that of an enterprise for which they act. */
export const findPaymentsToCheck = inKeptBooks(async (book, { own, models }) => {
  const filter = { book, open: true, isReportedPaid: true } as const;
  return (await models.accounts.items(wholeList, filter)).entries
    .filter(
      ({ partyId, paymentNotice }) =>
        !own.some((id) => id === partyId) && !isLapsedNotice(paymentNotice!, models.clock.now()),
    )
    .map(({ id, paymentNotice }) => ({ command: 'enterPayments', dueAt: paymentNotice!.pauseEndsAt, subjectId: id }));
});
