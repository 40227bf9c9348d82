// Divides a debt into parts by their due dates, and judges how each was paid. An outcome goes from "0" (not paid) to
// "1" (paid in time). `neutral` counts neither for nor against the member. Amounts are in minor units.
import { partition, sortBy, sumBy, uniq } from 'es-toolkit';
import type { Discharge } from '@jointly/indicators';
import {
  daysAfter,
  earliest,
  groupBy,
  ifSet,
  latest,
  neutral,
  observedAt,
  orThrow,
  paymentOutcome,
  paymentOutcomeByDay,
  sumMinor,
  type Instant,
  type UnpaidPart,
} from '@jointly/kernel';
import { isOfRecord } from '../chart';
import type { Item, OpenAccount } from '../state/account';
import { settlingCredits } from '../state/balances';
import { findChainId, firstBill as firstOfChain } from '../state/continued-bills';
import { billsOfDebt } from '../state/debts';
import { findStartOfCounting } from '../state/records';
import { listClosuresSince, withoutClosedDays } from './closed-days';
import type { Counting } from './counting';
import { listFreedCredits, wasLoweredUnpaid, withTimeBeforeLowering } from './lowered-bills';
import {
  dateSettlement,
  findCountedDueDate,
  findFirstDeadline,
  findOwnDueDate,
  findReplaced,
  isSettledLate,
  withReversalsDate,
  withTimeToPay,
  type Amount,
} from './time-to-pay';

/** What is due of a debt on one date. */
export interface DebtPart {
  /** The bill that first asked for it, which may have been voided since. */
  readonly firstBill: Item;
  readonly bills: readonly Item[];
  readonly dueAt: Instant;
  /** The end of the due day that it had before any reversal or correction. Only a payment until then earns trust. */
  readonly earnsUntil: Instant;
  /** For an unconfirmed bill: when it begins to count against the member. Null while it does not. */
  readonly countsAfter: Instant | null | undefined;
  readonly graceDays: number;
  /** Whether its grace period ended while something was open. A later due date gives the member time again. */
  readonly hasLapsed: boolean;
  readonly minor: number;
  /** The amount for goods that the member did not sign for, which never counts against it. */
  readonly unsigned: number;
  readonly amounts: readonly Amount[];
}

/** Lists the parts of these bills, the earliest first. */
export function listParts(account: OpenAccount, allBills: readonly Item[], counting: Counting): DebtPart[] {
  const findDueDate = (bill: Item) => findCountedDueDate(account.items, bill, counting);
  const standingBills = allBills.filter(({ left }) => left > 0);
  const dueDates = uniq(standingBills.flatMap((bill) => findDueDate(bill) ?? [])).sort();
  // A confirmed bill and its unconfirmed increase can have the same due date, but count from different days.
  const countsAtOnce = (bill: Item) => findStartOfCounting(account, [bill], counting) === undefined;
  return dueDates.flatMap((dueAt) => {
    const billsOfDate = allBills.filter((bill) => findDueDate(bill) === dueAt);
    const groups = partition(billsOfDate, countsAtOnce).filter((bills) => bills.some(({ left }) => left > 0));
    return (groups.length > 1 ? groups : [billsOfDate]).map((bills) => toPart(account, bills, dueAt, counting));
  });
}

function toPart(account: OpenAccount, billsOfDate: readonly Item[], dueAt: Instant, counting: Counting): DebtPart {
  const bills = billsOfDate.filter(({ left }) => left > 0);
  const firstBill = orThrow(billsOfDate[0], 'the first bill with a due date');
  const loweredBills = billsOfDebt(account.items, firstBill).filter(
    (bill) => bill.nth < firstOfChain(account.items, firstBill).nth && wasLoweredUnpaid(account, bill, counting),
  );
  const ownDates = [...loweredBills, ...billsOfDate].map((bill) => findOwnDueDate(bill) ?? dueAt);
  const closures = listClosuresSince(account, dueAt);
  return {
    firstBill,
    bills,
    dueAt,
    earnsUntil: counting.lateAfter(counting.followsShown ? ownDates.reduce(earliest) : dueAt),
    countsAfter: findStartOfCounting(account, bills, counting),
    graceDays: bills[0]?.observed?.graceDays ?? 0,
    hasLapsed: bills.some(({ lapsed }) => lapsed === dueAt),
    minor: sumBy(bills, ({ left }) => left),
    unsigned: sumUnsigned(account, bills),
    amounts: listAmounts(account, billsOfDate, dueAt, counting).map((amount) =>
      withoutClosedDays(amount, closures, counting),
    ),
  };
}

function listAmounts(account: OpenAccount, bills: readonly Item[], dueAt: Instant, counting: Counting): Amount[] {
  const firstBill = orThrow(bills[0], 'the first bill with a due date');
  const deadline = findFirstDeadline(account.items, firstBill, dueAt, counting);
  const settled = bills.flatMap((bill) =>
    settlingCredits(account, bill).map(({ credit, minor }): Amount => {
      if (credit.kind === 'WRITE_OFF') return { minor, by: credit, ...deadline };
      const replaced = findReplaced(account.items, credit, bills);
      return { minor, by: credit, replaced, settledAt: dateSettlement(credit, bill, counting), ...deadline };
    }),
  );
  const open = sumBy(bills, (bill) => bill.open);
  const amounts = open > 0 ? [...settled, { minor: open, ...deadline }] : settled;
  const shownBills = withTimeBeforeLowering(account, bills);
  const hasChanged = sumBy(shownBills, ({ shown = [] }) => shown.length) > 1;
  const isAllInTime = amounts.every((amount: Amount) => amount.settledAt && !isSettledLate(amount));
  if (!counting.followsShown || !hasChanged || isAllInTime) return amounts;
  const freed = listFreedCredits(account, bills).map(({ credit, minor }): Amount => ({
    minor,
    by: credit,
    isFreed: true,
    settledAt: dateSettlement(credit, firstBill, counting),
    ...deadline,
  }));
  return withTimeToPay([...amounts, ...freed], shownBills, deadline.lateAfter, counting)
    .filter(({ isFreed }) => !isFreed)
    .map((amount) => withReversalsDate(amount, account.items, firstBill, counting));
}

/** Lowering a bill leaves its unsigned amount as it was, so a bill that continues it would count those goods twice. */
function sumUnsigned({ items }: OpenAccount, bills: readonly Item[]): number {
  if (!bills.some(({ observed }) => observed?.unsigned)) return 0;
  const chains = [...groupBy(bills, (bill) => findChainId(items, bill)).values()];
  return sumBy(chains, (chain) => Math.max(...chain.map(({ observed }) => observed?.unsigned ?? 0)));
}

/** Lists what nobody has paid of a part by its deadlines, as far as it can count against the member. */
export function listUnpaid({ amounts, unsigned, countsAfter }: DebtPart): UnpaidPart[] {
  if (countsAfter === null) return [];
  const unpaidAmounts = amounts.filter(({ settledAt }) => !settledAt);
  let signedAmount = sumMinor(unpaidAmounts) - unsigned;
  return unpaidAmounts.flatMap(({ dueAt, lateAfter, by, ...amount }) => {
    const minor = Math.min(signedAmount, amount.minor);
    signedAmount -= minor;
    return minor > 0 ? [{ dueAt, lateAfter, minor, writtenOff: by ? minor : 0, ...ifSet({ countsAfter }) }] : [];
  });
}

type Observation = Pick<Discharge, 'outcome' | 'observedAt' | 'paidAt' | 'lateAfter' | 'unpaid'>;
type ObservedPart = Observation & { readonly minor: number };

/** Lists the amounts whose outcome is known: each settled one, and the open one once the grace period has ended. */
function observePart(part: DebtPart, counting: Counting): ObservedPart[] {
  const observed = part.amounts
    .filter(({ by }) => by ?? part.hasLapsed)
    .map((amount) => ({ minor: amount.minor, ...observeAmount(amount, part, counting) }));
  return withoutUnsigned(observed, part);
}

/** A debt that needed a friend's "slip" earns no trust. What was paid in time still weighs against a late rest. */
export function observeDebt(parts: readonly DebtPart[], counting: Counting): ObservedPart[] {
  const observed = parts.flatMap((part) =>
    observePart(part, counting).map((amount) => ({
      amount,
      dueAt: part.dueAt,
      usedExtraTime: counting.followsShown && amount.outcome === '1' && amount.observedAt > part.earnsUntil,
    })),
  );
  const countsNeitherWay =
    observed.some(({ usedExtraTime }) => usedExtraTime) && !observed.some(({ amount }) => isBroken(amount));
  return observed.map(({ amount, dueAt, usedExtraTime }) =>
    countsNeitherWay || usedExtraTime ? { minor: amount.minor, outcome: neutral, observedAt: dueAt } : amount,
  );
}

const isBroken = ({ outcome }: Observation): boolean => outcome !== '1' && outcome !== neutral;

/**
 * Makes the amount that the member did not sign for neutral. That amount is first taken from the part of the debt that
 * has no outcome yet. The rest is taken from the worst parts, since a member pays first for what it agreed to.
 */
function withoutUnsigned(parts: ObservedPart[], { unsigned, minor: billed, dueAt }: DebtPart): ObservedPart[] {
  if (unsigned === 0) return parts;
  const amountWithoutOutcome = billed - sumMinor(parts);
  let remainingUnsignedAmount = Math.max(0, unsigned - amountWithoutOutcome);
  const unpaidFirst = ({ unpaid }: ObservedPart) => (unpaid ? 0 : 1);
  const worstFirst = sortBy(parts, ['outcome', unpaidFirst]);
  return worstFirst.flatMap((part) => {
    const minor = isBroken(part) ? Math.min(remainingUnsignedAmount, part.minor) : 0;
    remainingUnsignedAmount -= minor;
    const split: ObservedPart[] = [
      { ...part, minor: part.minor - minor },
      { minor, outcome: neutral, observedAt: dueAt },
    ];
    return split.filter((piece) => piece.minor > 0);
  });
}

/** A write-off or a payment by somebody else counts as "0". A set-off in time says nothing about the member. */
function observeAmount(amount: Amount, { graceDays }: DebtPart, { followsShown }: Counting): Observation {
  const { dueAt, lateAfter, by, settledAt: at } = amount;
  const endOfGrace = latest(lateAfter, daysAfter(dueAt, graceDays));
  if (!by || !at) return { outcome: '0', observedAt: by ? dueAt : endOfGrace, unpaid: true };
  if (by.payer ?? by.guaranteed)
    return { outcome: '0', observedAt: by.paidAt ? observedAt(dueAt, by.paidAt, graceDays) : dueAt };
  const hasGrace = !followsShown && !(by.countsFrom && isOfRecord(by));
  if (by.kind === 'OBLIGATION' && at <= (hasGrace ? endOfGrace : latest(dueAt, lateAfter)))
    return { outcome: neutral, observedAt: dueAt };
  if (at <= lateAfter) return { outcome: '1', observedAt: at, paidAt: at };
  return {
    outcome: followsShown ? paymentOutcomeByDay(lateAfter, at, graceDays) : paymentOutcome(dueAt, at, graceDays),
    observedAt: observedAt(dueAt, at, graceDays),
    paidAt: at,
    lateAfter,
  };
}

/** The minor units of a bill that the member itself paid in time. */
export const paidOnTime = (account: OpenAccount, bill: Item, counting: Counting): number =>
  sumMinor(observeDebt(listParts(account, [bill], counting), counting).filter(({ outcome }) => outcome === '1'));

export const isUnpaidOrLate = (part: DebtPart, counting: Counting): boolean =>
  sumMinor(part.amounts.filter(({ settledAt }) => !settledAt)) > part.unsigned ||
  observePart(part, counting).some(isBroken);

/** Whether any of these bills was overdue at this time, or had been paid late. */
export const wasLateAt = (account: OpenAccount, bills: readonly Item[], at: Instant, counting: Counting): boolean =>
  listParts(account, bills, counting).some((part) =>
    isUnpaidOrLate({ ...part, amounts: part.amounts.filter(({ lateAfter }) => lateAfter < at) }, counting),
  );
