// A "counting" holds the rules by which a member's payments are judged: which bills form one commitment, and until when
// a payment is on time. Issued payment records and waivers name the version of the formula of reliability, and an audit
// repeats them with the counting of that version. So the earlier rules are kept here, each as a change to the next.
import { reliability } from '@jointly/indicators';
import { latest, type Instant } from '@jointly/kernel';
import { endOfDueDay } from '../due-day';
import { currentDueDate, type Item, type Items } from '../state/account';
import { billsOfChain } from '../state/continued-bills';
import { billsOfDebt, hasOwnDispute } from '../state/debts';
import { isRefundOfRound } from '../state/items';
import type { Amount } from './amount';
import { withCalendarDays, type Calendar } from './calendar';
import { dateSettlement, findBelievedDate, findStatedDate, isForSameAction } from './settlement-date';
import { findCountedDueDate, findFirstDeadline, type Deadline } from './time-to-pay';

export interface Counting extends Calendar {
  readonly formulaVersion: number;
  /**
   * Whether a member gets more time for an amount that its account did not show, as after a wrongly entered payment. Up
   * to version 5, lateness followed the due date alone.
   */
  readonly followsShown: boolean;
  /** The bills that form one commitment with this one. */
  readonly listBills: (items: Items, bill: Item) => Item[];
  /** The bills that a payment record shows in one row with this one. */
  readonly listBillsOfRow: (items: Items, bill: Item) => Item[];
  /** The bills whose open or ended disputes apply to this one. */
  readonly listDisputed: (items: Items, bill: Item) => Item[];
  /** The due date by which a bill is judged. */
  readonly findDueDate: (items: Items, bill: Item) => Instant | undefined;
  /** The end of the time to pay, unless a wrong entry hid an amount from the member. */
  readonly findFirstDeadline: (items: Items, bill: Item, dueAt: Instant) => Deadline;
  /** From when a credit counts as having settled a bill. */
  readonly dateSettlement: (credit: Item, bill: Item) => Instant;
  /** Corrects an amount's deadline for a change of the clocks. */
  readonly withCalendarDays: (amount: Amount, until?: Instant) => Amount;
}
type Rules = Omit<Counting, 'formulaVersion'>;

/** Whether this build can calculate a reliability by this version of the formula. */
export const canRepeatReliability = (formulaVersion: number): boolean =>
  formulaVersion >= 4 && formulaVersion <= reliability.formulaVersion;

export function getCounting(timeZone: string, formulaVersion = reliability.formulaVersion): Counting {
  let rules = presentRules({ lateAfter: (dueAt) => endOfDueDay(dueAt, timeZone) });
  if (formulaVersion <= 6) rules = toVersion6(rules);
  if (formulaVersion <= 5) rules = toVersion5(rules);
  if (formulaVersion <= 4) rules = toVersion4(rules);
  if (formulaVersion <= 3) rules = toVersion3(rules);
  return { ...rules, formulaVersion };
}

const presentRules = (calendar: Calendar): Rules => ({
  ...calendar,
  followsShown: true,
  listBills: billsOfDebt,
  listBillsOfRow: billsOfDebt,
  listDisputed: (items, bill) => billsOfDebt(items, bill).filter(hasOwnDispute),
  findDueDate: (items, bill) => findCountedDueDate(items, bill, calendar),
  findFirstDeadline: (items, bill, dueAt) => findFirstDeadline(items, bill, dueAt, calendar),
  dateSettlement,
  withCalendarDays: (amount, until) => withCalendarDays(amount, calendar, until),
});

/** A round's refund settled the bills of other joint actions from its stated day. */
const toVersion6 = (rules: Rules): Rules => ({
  ...rules,
  dateSettlement: (credit, bill) =>
    isRefundOfRound(credit) && !isForSameAction(credit, bill) ? findStatedDate(credit) : dateSettlement(credit, bill),
});

/** Lateness followed the present due date alone, and a round's refund counted like any other credit. */
const toVersion5 = (rules: Rules): Rules => ({
  ...rules,
  ...byDueDateAlone((dueAt) => latest(dueAt, rules.lateAfter(dueAt))),
  followsShown: false,
  findDueDate: currentDueDate,
  dateSettlement: findBelievedDate,
  withCalendarDays: (amount) => amount,
});

/** An increase was a commitment of its own, and a payment was late from the time of day of its due date. */
const toVersion4 = (rules: Rules): Rules => ({
  ...rules,
  ...byDueDateAlone((dueAt) => dueAt),
  listBills(items, bill) {
    const toKey = (item: Item) => `${currentDueDate(items, item)} ${listNearestDisputed(items, item)[0]?.itemId}`;
    return billsOfChain(items, bill).filter((linkedBill) => toKey(linkedBill) === toKey(bill));
  },
  listBillsOfRow: (_items, bill) => [bill],
  listDisputed: listNearestDisputed,
});

/** A payment counted from its stated day, however far back that was. */
const toVersion3 = (rules: Rules): Rules => ({
  ...rules,
  dateSettlement: (credit) => (credit.kind === 'PAYMENT' ? findStatedDate(credit) : findBelievedDate(credit)),
});

const byDueDateAlone = (lateAfter: Calendar['lateAfter']): Pick<Rules, 'lateAfter' | 'findFirstDeadline'> => ({
  lateAfter,
  findFirstDeadline: (_items, _bill, dueAt) => ({ dueAt, lateAfter: lateAfter(dueAt) }),
});

function listNearestDisputed(items: Items, bill: Item): Item[] {
  if (hasOwnDispute(bill)) return [bill];
  const continuedBill = bill.continues && items.get(bill.continues.billId);
  return continuedBill ? listNearestDisputed(items, continuedBill) : [];
}
