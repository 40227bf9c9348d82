// Judges members' debts from joint actions by their accounts. Amounts are in minor units.
import { groupBy, sortBy, sumBy } from 'es-toolkit';
import { isPrepayment, localTime, paymentOfDifference, wholeBillId } from '@jointly/domain';
import type { PlainAccount } from '@jointly/domain/testing';
import { daysAfter, instant, later, latest, sumMinor, type Instant } from '@jointly/kernel';
import { isMembersBill, listItems, type AccountItem } from '../books';
import type { SimulatedWorld } from '../simulated-world';
import { keepLatest, listEvents, listStates, type Commitment } from './records';

export interface Debt {
  readonly member: string;
  /** The booking, run or monthly invoice that it bills. */
  readonly subject: string | undefined;
  /** Whether some of it is overdue, or was not paid by the member within 90 days of its due day. */
  readonly isInDefault: boolean;
  readonly commitment: Commitment | undefined;
}

/** The local midnight that ends a due day. */
export function findMidnight(dueAt: Instant, timeZone: string): Instant {
  const dueDay = localTime(later(dueAt, -1), timeZone);
  return instant(dueDay.startOfDay().add({ days: 1 }).startOfDay().epochMilliseconds);
}

const findLastMoment = (dueAt: Instant, timeZone: string): Instant =>
  latest(dueAt, later(findMidnight(dueAt, timeZone), -1));

const jointKinds = ['bulkPurchase', 'orderRound', 'sharedAsset', 'jointSale', 'campaign', 'consortium'];

export const countsForTrust = (item: AccountItem): boolean =>
  isMembersBill(item) && item.action !== undefined && jointKinds.includes(item.action.kind);

export function judgeDebts(world: SimulatedWorld, now: Instant): Debt[] {
  const allBills = listItems(world).filter(countsForTrust);
  return listStates<PlainAccount>(world, 'account').flatMap((account) => {
    const bills = allBills.filter(({ whose }) => whose === account.whose);
    const debts = Object.values(groupBy(bills, ({ debtId, itemId }) => debtId ?? itemId));
    return debts.flatMap((billsOfDebt) => judgeDebt(world, account, billsOfDebt, now) ?? []);
  });
}

function judgeDebt(world: SimulatedWorld, account: PlainAccount, bills: AccountItem[], now: Instant): Debt | undefined {
  const standingBills = bills.filter(({ left }) => left > 0);
  const [bill] = standingBills;
  if (!bill) return undefined;
  const billsByDueDate = groupBy(standingBills, (item) => findDueDate(account, item));
  const parts = Object.values(billsByDueDate).map((billsOfPart) =>
    judgePart(account, billsOfPart, now, world.timeZone),
  );
  const paymentsCount = !isUnbilledPrepayment(world, account, bill) && !isOwnUse(account, bill);
  const isBroken = parts.some(({ isMissed, isLate }) => isMissed || (isLate && paymentsCount));
  const isPaid = parts.every(({ isSettled }) => isSettled) && parts.some(({ hasTimelyPayment }) => hasTimelyPayment);
  const hasResult = isBroken ? !isExcused(world, account, bills, now) : isPaid && paymentsCount;
  const member = bill.whose.party.id;
  const at = sortBy(parts, ['dueAt'])[0]!.dueAt;
  return {
    member,
    subject: bill.action!.part,
    isInDefault: parts.some(
      ({ isOverdue, isGivenUp }) => isOverdue || (isGivenUp && !isExcused(world, account, bills, now)),
    ),
    commitment: hasResult ? { actionId: bill.action!.id, member, at, isKept: !isBroken } : undefined,
  };
}

/** A due date holds while the posting that set it stands. */
const findDueDate = ({ items }: PlainAccount, { dues }: AccountItem): Instant =>
  dues.findLast(({ by }) => items.get(by)!.left > 0)!.dueAt;

/** Judges the bills of a debt that are due on one date. Goods that the member did not sign for never count against it. */
function judgePart(account: PlainAccount, bills: readonly AccountItem[], now: Instant, timeZone: string) {
  const dueAt = findDueDate(account, bills[0]!);
  const lastMoment = findLastMoment(dueAt, timeZone);
  const settlements = bills.flatMap((bill) => listSettlements(account, bill, dueAt, lastMoment));
  const sumOf = (...ways: Way[]) => sumMinor(settlements.filter(({ way }) => ways.includes(way)));
  // An excused increase counts like them.
  const unsigned = sumBy(bills, (bill) =>
    bill.excused && bill.isIncreaseOnly ? bill.left : (bill.observed?.unsigned ?? 0),
  );
  const open = sumBy(bills, (bill) => bill.open);
  const isSettled = open + sumOf('written off') <= unsigned;
  const isOverdue = !isSettled && now > lastMoment;
  const exceedsUnsigned = (minor: number) => minor > 0 && minor + open > unsigned;
  const lost = sumOf('by others') + (dueAt <= now ? sumOf('written off', 'by a guarantee') : 0);
  return {
    dueAt,
    isSettled,
    isOverdue,
    hasTimelyPayment: sumOf('on time') > 0,
    isMissed: isOverdue || exceedsUnsigned(lost),
    isLate: exceedsUnsigned(lost + sumOf('late', 'very late')),
    isGivenUp: exceedsUnsigned(lost + sumOf('very late')),
  };
}

type Way = 'on time' | 'late' | 'very late' | 'set off' | 'by others' | 'by a guarantee' | 'written off';

function listSettlements({ items, matches }: PlainAccount, bill: AccountItem, dueAt: Instant, lastMoment: Instant) {
  const graceEndsAt = latest(lastMoment, daysAfter(dueAt, bill.observed?.graceDays ?? 0));
  function findWay(creditId: string): Way {
    const { kind, action, payer, guaranteed, countsFrom, paidAt, datedAt } = items.get(
      paymentOfDifference(creditId) ?? creditId,
    )!;
    const at = countsFrom ?? paidAt ?? datedAt!;
    if (kind === 'WRITE_OFF') return 'written off';
    if (payer || guaranteed) return paidAt ? 'by others' : 'by a guarantee';
    if (kind === 'OBLIGATION' && at <= (action?.kind === 'recordedAction' ? lastMoment : graceEndsAt)) return 'set off';
    if (at <= lastMoment) return 'on time';
    return at <= daysAfter(lastMoment, 90) ? 'late' : 'very late';
  }
  const ownMatches = [...matches.values()].filter(({ debit }) => debit === bill.itemId);
  return ownMatches.map(({ credit, minor }) => ({ way: findWay(credit), minor }));
}

/** The excuse for an increase clears a debt only if its other bills were paid in time. */
function isExcused(world: SimulatedWorld, account: PlainAccount, bills: readonly AccountItem[], now: Instant): boolean {
  const excusedBills = bills.filter((bill) => hasExcuse(world, [bill]));
  if (excusedBills.length === 0) return false;
  if (excusedBills.some(({ isIncreaseOnly }) => !isIncreaseOnly)) return true;
  function findFirstId(id: string): string {
    const { continues } = account.items.get(id)!;
    return continues ? findFirstId(continues.billId) : id;
  }
  const excusedIds = excusedBills.map(({ itemId }) => findFirstId(itemId));
  return bills
    .filter(({ itemId, left }) => left > 0 && !excusedIds.includes(findFirstId(itemId)))
    .map((bill) => judgePart(account, [bill], now, world.timeZone))
    .every(({ isSettled, isLate }) => isSettled && !isLate);
}

function hasExcuse(world: SimulatedWorld, bills: readonly AccountItem[]): boolean {
  const decisions = listEvents(world, 'DisputeDecided').map(({ data }) => data);
  return keepLatest(decisions, ({ disputeId }) => disputeId).some(
    ({ excused, lineId, enterpriseId }) =>
      excused && bills.some(({ itemId, whose }) => itemId === lineId && whose.party.id === enterpriseId),
  );
}

function isUnbilledPrepayment(
  world: SimulatedWorld,
  account: PlainAccount,
  { itemId, action, whose }: AccountItem,
): boolean {
  if (!isPrepayment(itemId) || account.prepaidBills?.has(action!.id)) return false;
  return !listEvents(world, 'MemberCostAllocated').some(
    ({ data }) => data.purchaseId === action!.id && data.enterpriseId === whose.party.id,
  );
}

/** The owner of a machine is credited with what it pays for its own use. */
const isOwnUse = ({ items }: PlainAccount, { itemId }: AccountItem): boolean =>
  items.has(`${wholeBillId(itemId)}_owner`);
