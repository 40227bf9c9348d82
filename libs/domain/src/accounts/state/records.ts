// What an account knows about the items of "records": joint actions that officers entered afterwards. A member never
// ordered these, so it may confirm its bill or object to it. An "outlay" is what a member paid to the supplier for the
// group, and is a credit on its account. A match says that a credit settled a debit.
// An item has the day of its action. Its `countsFrom` is when it was entered, if that was later.
import { daysAfter, daysBefore, latest, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { extendUnlessOver } from '../../party-states/association/closures';
import { isOfRecord, isOutlay } from '../chart';
import type { Item, Match, OpenAccount } from './account';
import { billsOfDebt, findDebtId } from './debts';
import { isOnHold } from './disputed-bills';
import { requireItemDate } from './items';

const hasRecordOf = (recordIds: OpenAccount['confirmedRecords'], { action }: Item): boolean =>
  Boolean(action && recordIds?.has(action.id));

/** Whether it bills a record that the member has not confirmed. Nobody confirms a bill that takes an outlay back. */
export const isUnconfirmed = ({ confirmedRecords }: OpenAccount, bill: Item): boolean =>
  isOutlay(bill) || (isOfRecord(bill) && !hasRecordOf(confirmedRecords, bill));

/**
 * Whether the member once confirmed this very bill, even if officers have raised its part since. If the record's day is
 * corrected, the bill is posted again with the same `countsFrom`, and that copy counts as confirmed too.
 */
export const wasBillConfirmed = ({ items }: OpenAccount, bill: Item): boolean =>
  billsOfDebt(items, bill).some(({ isConfirmed, countsFrom }) => isConfirmed && countsFrom === bill.countsFrom);

const daysToAnswer = 90;
/** Officers get as long again to answer an objection. */
const daysWithObjection = 2 * daysToAnswer;

/**
 * Finds the time from which unconfirmed bills count for the member's reliability. They count only once it has had time
 * to answer, since two officers could otherwise spoil its reliability at once. If a purchase of 5 January is entered on
 * 1 March, its bill counts from 30 May. An objection adds 90 days. Returns undefined during a dispute, which ends by
 * itself. Up to version 6 of reliability, it did so during an objection too.
 * @param bills at least one bill
 */
export function findStartOfCounting(
  account: OpenAccount,
  bills: readonly Item[],
  formulaVersion: number,
): Instant | undefined {
  const isObjected = bills.some((bill) => hasRecordOf(account.objectedRecords, bill));
  if (bills.some((bill) => isOnHold(account.items, bill)) || (isObjected && formulaVersion <= 6)) return undefined;
  const enteredAt = bills.map((bill) => bill.countsFrom ?? requireItemDate(bill)).reduce(latest);
  // An account's closure begins at the end of the closing day, but the member could not answer for a part of that day.
  const closures = account.closures?.map(({ from, until }) => ({ from: daysBefore(from, 1), until }));
  return extendUnlessOver(daysAfter(enteredAt, isObjected ? daysWithObjection : daysToAnswer), closures);
}

/** Whether the credit is an outlay, and the bill is the payer's share in the same record. */
export const isShareOfOutlay = (bill: Item, credit: Pick<Item, 'action'>): boolean =>
  isOutlay(credit) && bill.kind === 'OBLIGATION' && bill.minor > 0 && bill.action?.id === credit.action?.id;

/**
 * Whether the match pays a member what a record owes it: its outlay or its proceeds. Suppose that proceeds of 100 are
 * entered on 10 May. A payment of 100 to the member on 12 May pays them out. One on 3 May does not, even if the two are
 * matched: the member owed that money back, and the proceeds only settled this debt.
 */
function isPayoutOfRecord({ items, whose }: OpenAccount, match: Match): boolean {
  const credit = getOrThrow(items, match.credit);
  if (whose.party.kind !== 'MEMBER' || credit.kind !== 'OBLIGATION' || !isOfRecord(credit)) return false;
  const { kind, nth: placeInPostingOrder, postedAt } = getOrThrow(items, match.debit);
  // Corrections can post further credits for the same thing, each with its own time of entry.
  const firstCredit = getOrThrow(items, findDebtId(items, credit));
  const followsEntry = !credit.countsFrom || (postedAt !== undefined && postedAt >= credit.countsFrom);
  return kind === 'PAYMENT' && placeInPostingOrder > firstCredit.nth && followsEntry;
}

/**
 * Whether a match stays when a correction lowers the record's credit. The member then gets a new bill for the
 * difference, with the usual time to pay. Two kinds of match stay:
 * - A payout. If proceeds of 100 were paid out and are corrected to 80, the new bill is for 20.
 * - An outlay that settled only a part of the payer's share. If an outlay of 20 for a share of 30 is corrected to 15,
 *   the new bill is for 5. Otherwise the open 10 would grow to 15 under their old due date.
 */
export function outlastsCorrection(account: OpenAccount, match: Match): boolean {
  const bill = getOrThrow(account.items, match.debit);
  const isOpenShare = bill.open > 0 && isShareOfOutlay(bill, getOrThrow(account.items, match.credit));
  return isOpenShare || isPayoutOfRecord(account, match);
}
