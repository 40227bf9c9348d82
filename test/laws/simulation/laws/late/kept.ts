// Says when a debt must count as kept, and when it must not.
import { partition, sumBy, uniqBy } from 'es-toolkit';
import { billsCovering, isChangeByDispute, isPrepayment } from '@jointly/domain';
import { sumMinor, type Instant } from '@jointly/kernel';
import { findLastMoment, findTrueDate, listCredits } from '../../deeds/due-days';
import type { Item, Page } from './diary';
import type { ShownDebt } from './shown-debt';

/** The end of the due day that the bill or mediators named. A reversal does not move it, even if the bill is issued again. */
function findOwnDeadline(debt: ShownDebt, { dues, itemId, continues }: Item): Instant {
  // A payout that has to be paid back gets its due date from the posting that freed it.
  const { dueAt } = dues.findLast(({ by }) => by === itemId) ?? dues[0]!;
  const former = continues && debt.today.account.items.get(continues.billId);
  return former?.dues.at(-1)?.dueAt === dueAt ? findOwnDeadline(debt, former) : findLastMoment(dueAt, debt.timeZone);
}

/** Lists what settled the debt on a page, with what is known of each credit today. */
const listSettlements = (debt: ShownDebt, page: Page = debt.today) =>
  debt.listBills(page).flatMap(({ bill }) =>
    listCredits(page.account, bill).map(({ credit: { itemId }, minor }) => {
      const credit = debt.today.account.items.get(itemId)!;
      const at = findTrueDate(credit, bill);
      return { bill, credit, minor, at, isInTime: at <= findOwnDeadline(debt, bill) };
    }),
  );

const listPayments = (debt: ShownDebt) => listSettlements(debt).filter(({ credit }) => credit.paidAt);

/** Whether the member paid a part after a due day for which officers had lowered or voided the unpaid bill. */
export function wasPutOffByCorrection(debt: ShownDebt, payments = listPayments(debt)): boolean {
  return debt.bills.some((first) => {
    if (first.continues || first.left === first.minor || isPrepayment(first.itemId)) return false;
    const isPaidLater = payments.some(
      ({ at, bill }) => at > findOwnDeadline(debt, first) && debt.findOriginal(bill).nth > first.nth,
    );
    return isPaidLater && !wasSettledAsFirstBilled(debt, first);
  });
}

/** What had settled a bill that was lowered in its first moment. No page shows that. */
function sumFreedAtOnce({ diary, today }: ShownDebt, { itemId }: Item): number {
  const { items } = diary.find(({ account }) => account.items.has(itemId))!.account;
  const corrections = [...items.values()].filter((item) => item.undoes === itemId && !isChangeByDispute(item));
  const undone = corrections.flatMap(({ changed }) => changed).filter(({ debit }) => debit === itemId);
  return sumBy(undone, ({ credit, minor }) => Math.min(-minor, today.account.items.get(credit)!.left));
}

function wasSettledAsFirstBilled(debt: ShownDebt, first: Item): boolean {
  const ids = debt.bills.filter((bill) => debt.findOriginal(bill) === first).map(({ itemId }) => itemId);
  const reductions = [...debt.today.account.items.values()].filter(
    (item) => isChangeByDispute(item) && ids.includes(item.undoes!),
  );
  const freedAtOnce = sumFreedAtOnce(debt, first);
  return debt.diary.some((page) => {
    const inTime = listSettlements(debt, page).filter(
      ({ bill, credit, isInTime }) => isInTime && ids.includes(bill.itemId) && credit.kind !== 'WRITE_OFF',
    );
    const sumStanding = (entries: typeof inTime) => sumBy(entries, ({ minor, credit }) => Math.min(minor, credit.left));
    const [ofFirst, ofLater] = partition(inTime, ({ bill }) => bill.itemId === first.itemId);
    const settled = sumStanding(ofFirst) + Math.max(sumStanding(ofLater), freedAtOnce);
    return settled + sumBy(reductions, ({ left }) => left) >= first.minor;
  });
}

/** An increase that mediators excused counts neither way, and the rest of the debt is judged without it. */
const isExcusedIncrease = ({ today }: ShownDebt, bill: Item): boolean =>
  billsCovering(today.account.items, bill).some(({ excused, isIncreaseOnly }) => excused && isIncreaseOnly);

/** Whether the member needed time that only a slip or a correction gave it. */
export function neededMoreTime(debt: ShownDebt): boolean {
  const [inTime, late] = partition(listPayments(debt), ({ isInTime }) => isInTime);
  const unexcused = late.filter(({ bill }) => !isExcusedIncrease(debt, bill));
  // Goods that the member did not sign for count neither way, however late it pays them.
  const unsigned = sumBy(debt.bills, ({ left, observed }) => Math.min(left, observed?.unsigned ?? 0));
  return sumMinor(unexcused) > unsigned || wasPutOffByCorrection(debt, inTime);
}

/** Whether each payment was in time for the bill that it first settled, however the debt was billed again later. */
function wasAlwaysPunctual(debt: ShownDebt): boolean {
  const everSettled = debt.diary.flatMap((page) => listSettlements(debt, page));
  return uniqBy(everSettled, ({ credit }) => credit.itemId).every(
    ({ credit, isInTime }) => isInTime && credit.paidAt && credit.left === -credit.minor,
  );
}

/** Whether a reversal named an earlier due day than the bill, and the member settled only after its time for that. */
function missedEarlierDay(debt: ShownDebt): boolean {
  return debt.listMissedDeadlines().some((missed) => {
    const bills = debt.listDueBy(debt.today, missed.dueBy);
    return listSettlements(debt).some(({ bill, at, isInTime }) => isInTime && at > missed.at && bills.includes(bill));
  });
}

/** Whether all was settled in time, and the member paid some of it. Set-offs alone say nothing about a member. */
export function mustBeKept(debt: ShownDebt): boolean {
  if (debt.bills.some(({ open }) => open > 0)) return false;
  const settlements = listSettlements(debt);
  const payments = settlements.filter(({ credit, at }) => credit.paidAt && at <= debt.today.to);
  if (sumMinor(payments) === 0 || wasPutOffByCorrection(debt) || missedEarlierDay(debt)) return false;
  return (
    settlements.every(({ isInTime }) => isInTime) || (debt.listReopenings().length === 0 && wasAlwaysPunctual(debt))
  );
}
