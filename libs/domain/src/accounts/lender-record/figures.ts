// Computes a member's record of payments for a lender: its bills, how late it paid them, and its arrears. It reads only
// the member's account, so that an audit can repeat it, also by an earlier formula. `counting` has the rules of the
// formula's version, and `counting.followsShown` is true from version 6 on.
// A "recorded action" (`isOfRecord`) is a joint action that officers entered after it had happened.
import { sortBy } from 'es-toolkit';
import {
  countDaysLate,
  days,
  Decimal,
  formatMoney,
  later,
  latest,
  money,
  orThrow,
  sumMinor,
  type Instant,
} from '@jointly/kernel';
import { isOfRecord } from '../chart';
import { isLeadingBill, isOwnUse, isUnbilled } from '../member-record/commitment';
import type { Counting } from '../member-record/counting';
import { listParts, type DebtPart } from '../member-record/debt-parts';
import { isDebtExcused } from '../member-record/excuses';
import { isSettledLate, type Amount } from '../member-record/amount';
import { netDebt } from '../state/balances';
import { isPrepayment } from '../state/item-ids';
import type { AccountState, Item, OpenAccount } from '../state/account';
import { allItems, findIssueDate } from '../state/items';
import type { PaymentFigures, RecordedBill } from './schema';

/** A part of a bill. `by` is the payment, set-off or write-off that settled it, and is absent while it is open. */
interface Part extends Amount {
  readonly billedAt: Instant;
  /** Whether it bills a recorded action that the member has not confirmed. */
  readonly isUnconfirmed: boolean;
}

interface Bill {
  readonly item: Item;
  readonly billedAt: Instant;
  readonly dueAt: Instant;
  readonly parts: readonly Part[];
  readonly isDisputed: boolean;
  readonly isExcused: boolean;
}

/**
 * Records of formula 3 were not strict. They listed prepayments that were not billed, believed dates without evidence,
 * and had no totals of what the member never paid.
 */
const isStrictFormula = ({ formulaVersion }: Counting): boolean => formulaVersion > 3;

const unpaidAmount = ({ parts }: Bill): number => sumMinor(parts.filter(({ settledAt }) => !settledAt));
const requireIssueDate = (item: Item): Instant => orThrow(findIssueDate(item), 'the date of a posted item');
const isWrittenOff = ({ by }: Part): boolean => by?.kind === 'WRITE_OFF';
const isPaidByOthers = ({ by }: Part): boolean => Boolean(by?.payer ?? by?.guaranteed);

/** An unconfirmed amount can be late only once `countsAfter` is set and has passed. Until then, its deadline is now. */
function toParts(debtPart: DebtPart, billedAt: Instant, now: Instant, counting: Counting): Part[] {
  const { amounts, isUnconfirmed, countsAfter } = debtPart;
  return amounts.map((amount) => {
    const until = amount.settledAt ?? now;
    const isWaiting = isUnconfirmed && (!countsAfter || until <= countsAfter);
    const lateAfter = isWaiting ? now : counting.withCalendarDays(amount, until).lateAfter;
    return { ...amount, billedAt, isUnconfirmed, lateAfter };
  });
}

/**
 * Paying some bills on time proves nothing, so only their unpaid or late parts are listed. An unbilled prepayment can
 * be refunded, a sale's bill only takes proceeds back, a recorded action had no promise, and an owner earns what it
 * pays for using its own asset.
 */
function selectParts(account: OpenAccount, item: Item, parts: Part[]): Part[] {
  const earnsNoTrust =
    isUnbilled(account, item) || item.action?.kind === 'jointSale' || isOfRecord(item) || isOwnUse(account, item);
  return earnsNoTrust ? parts.filter((part) => !part.settledAt || isSettledLate(part)) : parts;
}

/** Earlier formulas left some of these bills out, and listed only the unpaid parts of others. */
function selectPartsUpToVersion5(account: OpenAccount, item: Item, parts: Part[], counting: Counting): Part[] {
  const isStrict = isStrictFormula(counting);
  if ((isStrict && isUnbilled(account, item)) || parts.some(({ isUnconfirmed }) => isUnconfirmed)) return [];
  const earnsNoTrust = isOfRecord(item) || (isStrict && isOwnUse(account, item));
  return earnsNoTrust ? parts.filter(({ settledAt }) => !settledAt) : parts;
}

/**
 * Returns the record's row for an item of the account, or undefined if it has none. A bill and its corrections share
 * one row, which is made for the "leading" bill among them.
 */
function toBill(account: OpenAccount, item: Item, now: Instant, counting: Counting): Bill | undefined {
  const bills = counting.listBillsOfRow(account.items, item);
  const debtParts = item.minor > 0 && isLeadingBill(item, bills) ? listParts(account, bills, counting) : [];
  const [first] = debtParts;
  if (!first) return undefined;
  const dateBill = ({ firstBill }: DebtPart) => requireIssueDate(counting.followsShown ? firstBill : item);
  const allParts = debtParts.flatMap((part) => toParts(part, dateBill(part), now, counting));
  const parts = counting.followsShown
    ? selectParts(account, item, allParts)
    : selectPartsUpToVersion5(account, item, allParts, counting);
  if (parts.length === 0) return undefined;
  const isDisputed = counting.listDisputed(account.items, item).length > 0;
  const isExcused = isDebtExcused(account, item, counting);
  return { item, billedAt: dateBill(first), dueAt: first.dueAt, parts, isDisputed, isExcused };
}

/** Lists the bills since `startsAt`, and older ones that are unpaid, by their due dates. */
function listBills(account: AccountState, startsAt: Instant, now: Instant, counting: Counting): Bill[] {
  if (account.status === 'ABSENT') return [];
  const bills = allItems(account.items).flatMap((item) => toBill(account, item, now, counting) ?? []);
  const listedBills = bills.filter((bill) => latest(bill.billedAt, bill.dueAt) >= startsAt || unpaidAmount(bill) > 0);
  return sortBy(listedBills, [(bill) => Date.parse(bill.dueAt)]);
}

function describeBill(bill: Bill, now: Instant, format: (minor: number) => string): RecordedBill {
  const { item, billedAt, dueAt, parts } = bill;
  const payments = parts.flatMap(({ minor, by: payment }) => {
    if (!payment?.paidAt) return [];
    const recordedAt = orThrow(payment.postedAt, 'the time at which a payment was posted');
    return { amount: format(minor), paidAt: payment.paidAt, recordedAt, hasEvidence: payment.hasEvidence === true };
  });
  const wasPaidBeforeBill = ({ by }: Part): boolean => by?.paidAt !== undefined && by.paidAt < billedAt;
  return {
    billedAt,
    dueAt,
    amount: format(sumMinor(parts)),
    unpaid: format(unpaidAmount(bill)),
    payments,
    daysPastDue: Math.max(0, ...parts.map(({ lateAfter, settledAt }) => countDaysLate(lateAfter, settledAt ?? now))),
    isPrepaid: isPrepayment(item.itemId) || parts.every(wasPaidBeforeBill),
    isWrittenOff: parts.some(isWrittenOff),
    isPaidByOthers: parts.some(isPaidByOthers),
    isDisputed: bill.isDisputed,
    isExcused: bill.isExcused,
    ...(parts.some(({ isUnconfirmed }) => isUnconfirmed) && { isUnconfirmed: true }),
  };
}

/**
 * Calculates the most that was unpaid at one time. If 100 and 50 are billed, the 100 are paid, and 80 more are billed,
 * it is 150. What was paid ahead never counts as owed.
 */
function highestBalance(parts: readonly Part[]): number {
  const changes: { at: Instant; minor: number }[] = [];
  for (const { minor, billedAt, settledAt } of parts) {
    const wasPaidAhead = settledAt !== undefined && settledAt <= billedAt;
    if (wasPaidAhead) continue;
    changes.push({ at: billedAt, minor });
    if (settledAt) changes.push({ at: settledAt, minor: -minor });
  }
  let balance = 0;
  let highest = 0;
  for (const { minor } of sortBy(changes, ['at', 'minor'])) {
    balance += minor;
    highest = Math.max(highest, balance);
  }
  return highest;
}

/**
 * Calculates the average days late, weighted by amount. If 300 were paid on time and 100 were 20 days late, it is 5.0.
 * Unsettled parts count from their due date until now.
 */
function averageDaysLate(parts: readonly Part[], now: Instant): string {
  let weightedDays = new Decimal(0);
  let totalAmount = 0;
  for (const { minor, lateAfter, settledAt } of parts) {
    const isOpenAndNotDue = !settledAt && lateAfter >= now;
    if (isOpenAndNotDue) continue;
    weightedDays = weightedDays.plus(new Decimal(minor).times(countDaysLate(lateAfter, settledAt ?? now)));
    totalAmount += minor;
  }
  if (totalAmount === 0) return '0.0';
  return weightedDays.div(totalAmount).toFixed(1);
}

const twoYears = days(731);

export type AccountFigures = Omit<PaymentFigures, 'reliability' | 'formulaVersion'>;

/** Computes the bills and the totals of the last 24 months. */
export function computeAccountFigures(
  account: AccountState,
  currency: string,
  now: Instant,
  counting: Counting,
): AccountFigures {
  const startsAt = later(now, -twoYears);
  const bills = listBills(account, startsAt, now, counting);
  const allParts = bills.flatMap(({ parts }) => parts);
  // The bill of a recorded action must neither raise the volume nor lower the average delay. So the worse of the
  // averages without and with such bills counts.
  const ordinaryParts = bills.flatMap(({ item, parts }) => (isOfRecord(item) ? [] : parts));
  const delays = [averageDaysLate(ordinaryParts, now), counting.followsShown ? averageDaysLate(allParts, now) : 0];
  const format = (minor: number): string => formatMoney(money(minor, currency));
  const formatTotal = (isCounted: (part: Part) => boolean) => format(sumMinor(allParts.filter(isCounted)));
  const openAndLateBy = (leastDays: number, mostDays: number): string =>
    formatTotal(({ by, lateAfter }) => {
      const daysLate = countDaysLate(lateAfter, now);
      return !by && daysLate >= leastDays && daysLate <= mostDays;
    });
  return {
    currency,
    startsAt,
    issuedAt: now,
    bills: bills.map((bill) => describeBill(bill, now, format)),
    billed: format(sumMinor(ordinaryParts)),
    highestBalance: format(highestBalance(ordinaryParts)),
    owed: openAndLateBy(0, Infinity),
    arrearsTo30: openAndLateBy(1, 30),
    arrearsTo60: openAndLateBy(31, 60),
    arrearsTo90: openAndLateBy(61, 90),
    arrearsOver90: openAndLateBy(91, Infinity),
    daysLate: Decimal.max(...delays).toFixed(1),
    ...(isStrictFormula(counting) && {
      writtenOff: formatTotal(isWrittenOff),
      paidByOthers: formatTotal(isPaidByOthers),
    }),
    ...(counting.followsShown && {
      unconfirmed: formatTotal(({ by, isUnconfirmed }) => !by && isUnconfirmed),
      balance: format(account.status === 'OPEN' ? netDebt(account) : 0),
    }),
  };
}
