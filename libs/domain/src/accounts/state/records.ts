// What an account knows about the items of "records": joint actions that officers entered afterwards. A member never
// ordered these, so it may confirm its bill or object to it. An "outlay" is what a member paid to the supplier for the
// group, and is a credit on its account. A match says that a credit settled a debit.
// An item has the day of its action. Its `countsFrom` is when it was entered, if that was later.
import { daysAfter, latest, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { extendUnlessOver } from '../../party-states/association/closures';
import { isOfRecord, isOutlay } from '../chart';
import type { Item, Match, OpenAccount } from './account';
import { billsOfDebt, findDebtId } from './debts';
import { isOnHold } from './disputed-bills';
import { requireItemDate } from './items';

/** Whether it bills a record that the member has not confirmed. Nobody confirms a bill that takes an outlay back. */
export const isUnconfirmed = ({ confirmedRecords }: OpenAccount, bill: Item): boolean =>
  isOutlay(bill) || (isOfRecord(bill) && !confirmedRecords?.has(bill.action?.id ?? ''));

const daysToAnswer = 90;

/**
 * Finds the time from which unconfirmed bills count for the member's reliability: 90 days after their entry. Otherwise
 * two officers could spoil it at once. Returns undefined if no bill is unconfirmed. Returns null if they don't count at
 * all: while the member contests them, and in the formulas before `followsShown`.
 */
export function findStartOfCounting(
  account: OpenAccount,
  bills: readonly Item[],
  { followsShown }: { readonly followsShown: boolean },
): Instant | null | undefined {
  // A corrected day posts a bill again, with the same `countsFrom`.
  const wasConfirmed = (bill: Item) =>
    billsOfDebt(account.items, bill).some(
      ({ isConfirmed, countsFrom }) => isConfirmed && countsFrom === bill.countsFrom,
    );
  const unconfirmed = bills.filter((bill) => isUnconfirmed(account, bill) && !(followsShown && wasConfirmed(bill)));
  if (unconfirmed.length === 0) return undefined;
  const isContested = (bill: Item) =>
    isOnHold(account.items, bill) || account.objectedRecords?.has(bill.action?.id ?? '');
  if (!followsShown || unconfirmed.some(isContested)) return null;
  const enteredAt = unconfirmed.map((bill) => bill.countsFrom ?? requireItemDate(bill)).reduce(latest);
  // The time to answer is extended if the association was closed before it ended.
  return extendUnlessOver(daysAfter(enteredAt, daysToAnswer), account.closures);
}

/** Whether the credit is an outlay, and the bill is the payer's share in the same record. */
export const isShareOfOutlay = (bill: Item, credit: Pick<Item, 'action'>): boolean =>
  isOutlay(credit) && bill.kind === 'OBLIGATION' && bill.minor > 0 && bill.action?.id === credit.action?.id;

/** Whether the match pays a member its outlay or proceeds of a record. An older payment was a debt, and is only set off. */
function isPayoutOfRecord({ items, whose }: OpenAccount, match: Match): boolean {
  const proceeds = getOrThrow(items, match.credit);
  if (whose.party.kind !== 'MEMBER' || proceeds.kind !== 'OBLIGATION' || !isOfRecord(proceeds)) return false;
  const { kind, nth, postedAt = '' } = getOrThrow(items, match.debit);
  const firstProceeds = getOrThrow(items, findDebtId(items, proceeds));
  return kind === 'PAYMENT' && nth > firstProceeds.nth && postedAt >= (proceeds.countsFrom ?? '');
}

/**
 * Whether a match stays when a record lowers its credit. The member then gets a new bill with the usual time to pay.
 * This holds for money that was paid out. It also holds for the payer's own share while a part of it is open, since
 * that share would otherwise grow under its old due date.
 */
export function outlastsCorrection(account: OpenAccount, match: Match): boolean {
  const bill = getOrThrow(account.items, match.debit);
  const isOpenShare = bill.open > 0 && isShareOfOutlay(bill, getOrThrow(account.items, match.credit));
  return isOpenShare || isPayoutOfRecord(account, match);
}
