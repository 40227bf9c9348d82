// Judges members' debts from joint actions by their accounts. Amounts are in minor units.
import { groupBy, sortBy, sumBy } from 'es-toolkit';
import { isPrepayment, wholeBillId } from '@jointly/domain';
import type { PlainAccount } from '@jointly/domain/testing';
import { buildMemberRecord, type ReliabilityRules } from '@jointly/indicators';
import { daysAfter, sumMinor, type Instant } from '@jointly/kernel';
import { isMembersBill, type AccountItem } from '../books';
import { listDiaries } from '../laws/late/diary';
import { expectOf } from '../laws/late/expectation';
import { neededMoreTime } from '../laws/late/kept';
import { listShownDebts, type ShownDebt } from '../laws/late/shown-debt';
import type { SimulatedWorld } from '../simulated-world';
import { findDueDate, findLastMoment, listCredits } from './due-days';
import { keepLatest, listEvents, type Commitment } from './records';

export interface Debt {
  readonly member: string;
  /** The booking, run or monthly invoice that it bills. */
  readonly subject: string | undefined;
  /** Whether some of it is overdue, or was not paid by the member within 90 days of its due day. */
  readonly isInDefault: boolean;
  readonly commitment: Commitment | undefined;
}

const jointKinds = ['bulkPurchase', 'orderRound', 'sharedAsset', 'jointSale', 'campaign', 'consortium'];

export const countsForTrust = (item: AccountItem): boolean =>
  isMembersBill(item) && item.action !== undefined && jointKinds.includes(item.action.kind);

export function judgeDebts(world: SimulatedWorld, now: Instant, rules: ReliabilityRules): Debt[] {
  const debts = listDiaries(world).flatMap((diary) => listShownDebts(diary, world.timeZone));
  return debts.flatMap((shown) => {
    const { account } = shown.today;
    const bills = shown.bills.map((bill) => ({ ...bill, whose: account.whose })).filter(countsForTrust);
    const debt = judgeDebt(world, account, bills, now);
    if (!debt) return [];
    if (debt.commitment?.isKept) return neededMoreTime(shown) ? { ...debt, commitment: undefined } : debt;
    return hadMoreTime(shown, debt) ? withResultOfRecord(debt, shown, now, rules) : debt;
  });
}

/** Whether the debt missed its due day while the account did not show all of it, or a closure may have stopped its days. */
function hadMoreTime(shown: ShownDebt, { commitment, isInDefault }: Debt): boolean {
  if (!commitment && !isInDefault) return false;
  const { mustBeLate, isGivenUp } = expectOf(shown);
  return shown.listReopenings().length > 0 || shown.today.closures.length > 0 || !(mustBeLate || isGivenUp);
}

/** Law 16 checks the result and the days late of such a debt. This law checks that all figures count that result. */
function withResultOfRecord(debt: Debt, shown: ShownDebt, now: Instant, rules: ReliabilityRules): Debt {
  const { result, unpaid, daysLate } = shown.findEntry(buildMemberRecord(shown.today.obligations, now, rules)) ?? {};
  const isCounted = result !== undefined && result !== 'EXCUSED';
  return {
    ...debt,
    isInDefault: Boolean(unpaid) || result === 'MISSED' || (isCounted && (daysLate ?? 0) > 90),
    commitment: isCounted && debt.commitment ? { ...debt.commitment, isKept: result === 'KEPT' } : undefined,
  };
}

function judgeDebt(world: SimulatedWorld, account: PlainAccount, bills: AccountItem[], now: Instant): Debt | undefined {
  const standingBills = bills.filter(({ left }) => left > 0);
  const [bill] = standingBills;
  if (!bill) return undefined;
  const billsByDueDate = groupBy(standingBills, (item) => findDueDate(account, item)!);
  const parts = Object.values(billsByDueDate).map((billsOfPart) =>
    judgePart(account, billsOfPart, now, world.timeZone),
  );
  const paymentsCount = !isUnbilledPrepayment(world, account, bill) && !isOwnUse(account, bill);
  const isBroken = parts.some(({ isMissed, isLate }) => isMissed || (isLate && paymentsCount));
  const isPaid = parts.every((part) => part.isPaid) && parts.some(({ hasTimelyPayment }) => hasTimelyPayment);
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

const getUnsigned = ({ observed }: AccountItem): number => observed?.unsigned ?? 0;

/** Judges the bills of a debt that are due on one date. Goods that the member did not sign for never count against it. */
function judgePart(account: PlainAccount, bills: readonly AccountItem[], now: Instant, timeZone: string) {
  const dueAt = findDueDate(account, bills[0]!)!;
  const lastMoment = findLastMoment(dueAt, timeZone);
  const settlements = bills.flatMap((bill) => listCredits(account, bill));
  const sumOf = (...ways: Way[]) =>
    sumMinor(settlements.filter((settlement) => ways.includes(findWay(settlement, lastMoment))));
  // An excused increase counts like them.
  const unsigned = sumBy(bills, (bill) => (bill.excused && bill.isIncreaseOnly ? bill.left : getUnsigned(bill)));
  const open = sumBy(bills, (bill) => bill.open);
  const unpaid = open + sumOf('written off');
  const isSettled = unpaid <= unsigned;
  const isOverdue = !isSettled && now > lastMoment;
  const exceedsUnsigned = (minor: number) => minor > 0 && minor + open > unsigned;
  const lost = sumOf('by others') + (dueAt <= now ? sumOf('written off', 'by a guarantee') : 0);
  return {
    dueAt,
    isSettled,
    // An excused increase does no harm, but it is still owed. A debt is kept only once all of it is paid.
    isPaid: unpaid <= sumBy(bills, getUnsigned),
    isOverdue,
    hasTimelyPayment: sumOf('on time') > 0,
    isMissed: isOverdue || exceedsUnsigned(lost),
    isLate: exceedsUnsigned(lost + sumOf('late', 'very late')),
    isGivenUp: exceedsUnsigned(lost + sumOf('very late')),
  };
}

type Way = 'on time' | 'late' | 'very late' | 'set off' | 'by others' | 'by a guarantee' | 'written off';

function findWay({ credit, at }: ReturnType<typeof listCredits>[number], lastMoment: Instant): Way {
  if (credit.kind === 'WRITE_OFF') return 'written off';
  if (credit.payer || credit.guaranteed) return credit.paidAt ? 'by others' : 'by a guarantee';
  if (at <= lastMoment) return credit.kind === 'OBLIGATION' ? 'set off' : 'on time';
  return at <= daysAfter(lastMoment, 90) ? 'late' : 'very late';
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
