// Divides a debt into parts by their due dates, and each part into amounts by what settled them. A bill of 100 is due
// in March, and a corrected invoice adds 20 that are due in May. That is one debt with two parts. After a payment of
// 70, the first part has two amounts: 70 paid and 30 open. A bill's `left` is what was not reversed. Amounts are in
// minor units.
import { partition, sumBy, uniq } from 'es-toolkit';
import { earliest, groupBy, ifSet, orThrow, sumMinor, type Instant, type UnpaidPart } from '@jointly/kernel';
import type { Item, OpenAccount } from '../state/account';
import { settlingCredits } from '../state/balances';
import { findChainId, firstBill as firstOfChain } from '../state/continued-bills';
import { billsOfDebt } from '../state/debts';
import { findStartOfCounting, isUnconfirmed, wasBillConfirmed } from '../state/records';
import { isSettledLate, type Amount } from './amount';
import { listClosuresSince, withoutClosedDays } from './closed-days';
import type { Counting } from './counting';
import { findReplaced, withTimeToPay } from './hidden-amounts';
import { listFreedCredits, wasLoweredUnpaid, withTimeBeforeLowering } from './lowered-bills';
import { findOwnDueDate, withReversalsDate } from './time-to-pay';

/** What is due of a debt on one date. */
export interface DebtPart {
  /** The bill that first asked for it, which may have been voided since. */
  readonly firstBill: Item;
  readonly bills: readonly Item[];
  readonly dueAt: Instant;
  /** The end of the due day that it had before any reversal or correction. Only a payment until then earns trust. */
  readonly earnsUntil: Instant;
  /** Whether it bills a recorded action that the member has not confirmed. It then counts only after `countsAfter`. */
  readonly isUnconfirmed: boolean;
  /** The end of the member's time to answer. Absent while it disputes the bill, and in formulas before version 6. */
  readonly countsAfter: Instant | undefined;
  readonly graceDays: number;
  /** Whether its grace period ended while something was open. A later due date gives the member time again. */
  readonly hasLapsed: boolean;
  readonly minor: number;
  /** The amount for goods that the member did not sign for, which never counts against it. */
  readonly unsigned: number;
  readonly amounts: readonly Amount[];
}

const needsConfirmation = (account: OpenAccount, bill: Item, { followsShown }: Counting): boolean =>
  isUnconfirmed(account, bill) && !(followsShown && wasBillConfirmed(account, bill));

const stands = ({ left }: Item): boolean => left > 0;

/** Lists the parts of these bills, the earliest first. */
export function listParts(account: OpenAccount, allBills: readonly Item[], counting: Counting): DebtPart[] {
  const findDueDate = (bill: Item) => counting.findDueDate(account.items, bill);
  const dueDates = uniq(allBills.filter(stands).flatMap((bill) => findDueDate(bill) ?? [])).sort();
  return dueDates.flatMap((dueAt) => {
    const billsOfDate = allBills.filter((bill) => findDueDate(bill) === dueAt);
    // A confirmed bill and its unconfirmed increase can have the same due date, but count from different days.
    const [unconfirmed, confirmed] = partition(billsOfDate, (bill) => needsConfirmation(account, bill, counting));
    const groups = confirmed.some(stands) && unconfirmed.some(stands) ? [confirmed, unconfirmed] : [billsOfDate];
    return groups.map((bills) => toPart(account, bills, dueAt, counting));
  });
}

function toPart(account: OpenAccount, billsOfDate: readonly Item[], dueAt: Instant, counting: Counting): DebtPart {
  const bills = billsOfDate.filter(stands);
  const firstBill = orThrow(billsOfDate[0], 'the first bill with a due date');
  // If an unpaid bill was lowered and billed again later, only a payment by its first due date earns trust.
  const loweredBills = billsOfDebt(account.items, firstBill).filter(
    (bill) => bill.nth < firstOfChain(account.items, firstBill).nth && wasLoweredUnpaid(account, bill, counting),
  );
  const ownDates = [...loweredBills, ...billsOfDate].map((bill) => findOwnDueDate(bill) ?? dueAt);
  const closures = listClosuresSince(account, dueAt);
  // The bills of one part are all confirmed or all unconfirmed.
  const lacksConfirmation = bills.some((bill) => needsConfirmation(account, bill, counting));
  return {
    firstBill,
    bills,
    dueAt,
    earnsUntil: counting.lateAfter(counting.followsShown ? ownDates.reduce(earliest) : dueAt),
    isUnconfirmed: lacksConfirmation,
    countsAfter:
      lacksConfirmation && counting.followsShown
        ? findStartOfCounting(account, bills, counting.formulaVersion)
        : undefined,
    graceDays: bills[0]?.observed?.graceDays ?? 0,
    hasLapsed: bills.some(({ lapsed }) => lapsed === dueAt),
    minor: sumBy(bills, ({ left }) => left),
    unsigned: sumUnsigned(account, bills),
    amounts: listAmounts(account, billsOfDate, dueAt, counting).map((amount) =>
      counting.withCalendarDays(withoutClosedDays(amount, closures, counting)),
    ),
  };
}

/**
 * Lists what each credit settled and what is open, each with its deadline. If a wrong entry hid an amount from the
 * member, `withTimeToPay` gives it a later deadline. It finds that in `shown`, the history of a bill's open amount.
 * Formulas without `followsShown` go by the due date alone.
 */
function listAmounts(account: OpenAccount, bills: readonly Item[], dueAt: Instant, counting: Counting): Amount[] {
  const firstBill = orThrow(bills[0], 'the first bill with a due date');
  const deadline = counting.findFirstDeadline(account.items, firstBill, dueAt);
  const settled = bills.flatMap((bill) =>
    settlingCredits(account, bill).map(({ credit, minor }): Amount => {
      if (credit.kind === 'WRITE_OFF') return { minor, by: credit, ...deadline };
      const replaced = findReplaced(account.items, credit, bills);
      return { minor, by: credit, replaced, settledAt: counting.dateSettlement(credit, bill), ...deadline };
    }),
  );
  const open = sumBy(bills, (bill) => bill.open);
  const amounts = open > 0 ? [...settled, { minor: open, ...deadline }] : settled;
  const shownBills = withTimeBeforeLowering(account, bills);
  const hasChanged = sumBy(shownBills, ({ shown = [] }) => shown.length) > 1;
  const isAllInTime = amounts.every((amount: Amount) => amount.settledAt && !isSettledLate(amount));
  if (!counting.followsShown || !hasChanged || isAllInTime) return amounts;
  // Payments that a correction gave back help to find what was hidden. They settle nothing, so they are dropped again.
  const freed = listFreedCredits(account, bills, counting).map(({ credit, minor }): Amount => ({
    minor,
    by: credit,
    isFreed: true,
    settledAt: counting.dateSettlement(credit, firstBill),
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
export function listUnpaid(part: DebtPart): UnpaidPart[] {
  const { amounts, unsigned, countsAfter } = part;
  if (part.isUnconfirmed && !countsAfter) return [];
  const unpaidAmounts = amounts.filter(({ settledAt }) => !settledAt);
  let signedAmount = sumMinor(unpaidAmounts) - unsigned;
  return unpaidAmounts.flatMap(({ dueAt, lateAfter, by, ...amount }) => {
    const minor = Math.min(signedAmount, amount.minor);
    signedAmount -= minor;
    return minor > 0 ? [{ dueAt, lateAfter, minor, writtenOff: by ? minor : 0, ...ifSet({ countsAfter }) }] : [];
  });
}
