// Computes the figures of a record for a lender from the member's account alone, so that an audit can repeat it.
import { sortBy, sumBy } from 'es-toolkit';
import {
  days,
  Decimal,
  formatMoney,
  later,
  latest,
  countDaysLate,
  money,
  sumMinor,
  type Instant,
} from '@jointly/kernel';
import { isOwnUse, isUnbilled, settlingCredits } from '../facts';
import { isPrepayment } from '../rules/waiver';
import { currentDueDate, type AccountState, type Item, type OpenAccount } from '../state/account';
import { findDisputedBill } from '../state/continued-bills';
import { allItems } from '../state/items';
import type { PaymentFigures, RecordedBill } from './schema';

/** A part of a bill, with the item that settled it. The open part has none. */
interface Part {
  readonly minor: number;
  readonly by?: Item;
  /** When it was paid or set off. Absent if it is open or was written off. */
  readonly settledAt?: Instant;
}

interface Bill {
  readonly item: Item;
  readonly dueAt: Instant;
  readonly parts: readonly Part[];
  /** The item whose dispute holds for it. */
  readonly disputed: Item | undefined;
}

const unpaidAmount = ({ parts }: Bill): number => sumMinor(parts.filter(({ settledAt }) => !settledAt));
const isWrittenOff = ({ by }: Part): boolean => by?.kind === 'WRITE_OFF';
const isPaidByOthers = ({ by }: Part): boolean => Boolean(by?.payer ?? by?.guaranteed);

function splitBySettlement(account: OpenAccount, item: Item, isStrict: boolean): Part[] {
  const { open } = item;
  const settled = settlingCredits(account, item).map(({ credit: by, minor }): Part => ({
    minor,
    by,
    ...(by.kind !== 'WRITE_OFF' && { settledAt: (isStrict ? by.countsFrom : undefined) ?? by.paidAt ?? by.datedAt! }),
  }));
  return open > 0 ? [...settled, { minor: open }] : settled;
}

/** The bills since `startsAt`, and older ones that are unpaid, by their due dates. */
function listBills(account: AccountState, startsAt: Instant, isStrict: boolean): Bill[] {
  if (account.status === 'ABSENT') return [];
  const all = allItems(account.items).flatMap((item) => {
    const dueAt = item.minor > 0 && item.left > 0 && !item.undoes ? currentDueDate(account.items, item) : undefined;
    if (!dueAt || (isStrict && isUnbilled(account, item))) return [];
    const isOnlyIfUnpaid = isStrict && isOwnUse(account, item);
    const parts = splitBySettlement(account, item, isStrict).filter(({ settledAt }) => !(isOnlyIfUnpaid && settledAt));
    return parts.length > 0 ? { item, dueAt, parts, disputed: findDisputedBill(account.items, item) } : [];
  });
  const listed = all.filter((bill) => latest(bill.item.datedAt!, bill.dueAt) >= startsAt || unpaidAmount(bill) > 0);
  return sortBy(listed, [(one) => Date.parse(one.dueAt)]);
}

function describeBill(bill: Bill, now: Instant, format: (minor: number) => string): RecordedBill {
  const { item, dueAt, parts } = bill;
  const payments = parts.flatMap(({ minor, by }) =>
    by?.paidAt
      ? { amount: format(minor), paidAt: by.paidAt, recordedAt: by.postedAt!, hasEvidence: by.hasEvidence === true }
      : [],
  );
  return {
    billedAt: item.datedAt!,
    dueAt,
    amount: format(sumMinor(parts)),
    unpaid: format(unpaidAmount(bill)),
    payments,
    daysPastDue: Math.max(0, ...parts.map(({ settledAt }) => countDaysLate(dueAt, settledAt ?? now))),
    isPrepaid:
      isPrepayment(item.itemId) || parts.every(({ by }) => by?.paidAt !== undefined && by.paidAt < item.datedAt!),
    isWrittenOff: parts.some(isWrittenOff),
    isPaidByOthers: parts.some(isPaidByOthers),
    isDisputed: bill.disputed !== undefined,
    isExcused: bill.disputed?.excused === true,
  };
}

/** What was paid ahead never counts as owed. */
function highestBalance(bills: readonly Bill[]): number {
  const changes = bills.flatMap(({ item: { datedAt }, parts }) =>
    parts.flatMap(({ minor, settledAt }) => {
      const billed = { at: datedAt!, minor };
      if (!settledAt) return billed;
      return settledAt > datedAt! ? [billed, { at: settledAt, minor: -minor }] : [];
    }),
  );
  let balance = 0;
  let highest = 0;
  for (const { minor } of sortBy(changes, ['at', 'minor'])) {
    balance += minor;
    highest = Math.max(highest, balance);
  }
  return highest;
}

/** Weighted by amount. Parts that are not settled count from their due date until now. */
function averageDaysLate(bills: readonly Bill[], now: Instant): string {
  const known = bills.flatMap(({ dueAt, parts }) =>
    parts.flatMap(({ minor, settledAt }) =>
      settledAt || dueAt < now ? { minor, late: countDaysLate(dueAt, settledAt ?? now) } : [],
    ),
  );
  const weighted = known.reduce((all, { minor, late }) => all.plus(new Decimal(minor).times(late)), new Decimal(0));
  return weighted.div(sumMinor(known) || 1).toFixed(1);
}

const twoYears = days(731);

export type AccountFigures = Omit<PaymentFigures, 'reliability' | 'formulaVersion'>;

/**
 * @param isStrict false repeats a record of formula 3. That listed prepayments that were not billed, believed dates
 * without evidence, and had no totals of what the member never paid.
 */
export function computeAccountFigures(
  account: AccountState,
  currency: string,
  now: Instant,
  isStrict = true,
): AccountFigures {
  const startsAt = later(now, -twoYears);
  const bills = listBills(account, startsAt, isStrict);
  const format = (minor: number): string => formatMoney(money(minor, currency));
  const openAndLateBy = (least: number, most: number): string => {
    const within = bills.filter(({ dueAt }) => countDaysLate(dueAt, now) >= least && countDaysLate(dueAt, now) <= most);
    return format(sumBy(within, ({ item }) => item.open));
  };
  const totalOf = (is: (part: Part) => boolean) => format(sumMinor(bills.flatMap(({ parts }) => parts).filter(is)));
  return {
    currency,
    startsAt,
    issuedAt: now,
    bills: bills.map((bill) => describeBill(bill, now, format)),
    billed: totalOf(() => true),
    highestBalance: format(highestBalance(bills)),
    owed: openAndLateBy(0, Infinity),
    arrearsTo30: openAndLateBy(1, 30),
    arrearsTo60: openAndLateBy(31, 60),
    arrearsTo90: openAndLateBy(61, 90),
    arrearsOver90: openAndLateBy(91, Infinity),
    daysLate: averageDaysLate(bills, now),
    ...(isStrict && { writtenOff: totalOf(isWrittenOff), paidByOthers: totalOf(isPaidByOthers) }),
  };
}
