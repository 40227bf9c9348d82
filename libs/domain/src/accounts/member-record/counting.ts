// Says which bills form one commitment, and until when a payment is on time. Issued payment records and waivers name the
// version of the formula of reliability, and an audit repeats them with the counting of that version.
import { reliability } from '@jointly/indicators';
import { latest, type Instant } from '@jointly/kernel';
import { endOfDueDay } from '../due-day';
import { currentDueDate, type Item, type Items } from '../state/account';
import { billsOfChain } from '../state/continued-bills';
import { billsOfDebt, hasOwnDispute } from '../state/debts';

export interface Counting {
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
  /** The last moment at which a payment is on time. */
  readonly lateAfter: (dueAt: Instant) => Instant;
}

/** Whether this build can calculate a reliability by this version of the formula. */
export const canRepeatReliability = (formulaVersion: number): boolean =>
  formulaVersion >= 4 && formulaVersion <= reliability.formulaVersion;

export function getCounting(timeZone: string, formulaVersion = reliability.formulaVersion): Counting {
  if (formulaVersion <= 4) return { ...countingUpToVersion4, formulaVersion };
  const followsShown = formulaVersion > 5;
  return {
    formulaVersion,
    followsShown,
    listBills: billsOfDebt,
    listBillsOfRow: billsOfDebt,
    listDisputed: (items, bill) => billsOfDebt(items, bill).filter(hasOwnDispute),
    lateAfter: (dueAt) => (followsShown ? endOfDueDay(dueAt, timeZone) : latest(dueAt, endOfDueDay(dueAt, timeZone))),
  };
}

/** An increase was a commitment of its own, and a payment was late from the time of day of its due date. */
const countingUpToVersion4: Omit<Counting, 'formulaVersion'> = {
  followsShown: false,
  listBills(items, bill) {
    const toKey = (item: Item) => `${currentDueDate(items, item)} ${listNearestDisputed(items, item)[0]?.itemId}`;
    return billsOfChain(items, bill).filter((linkedBill) => toKey(linkedBill) === toKey(bill));
  },
  listBillsOfRow: (_items, bill) => [bill],
  listDisputed: listNearestDisputed,
  lateAfter: (dueAt) => dueAt,
};

function listNearestDisputed(items: Items, bill: Item): Item[] {
  if (hasOwnDispute(bill)) return [bill];
  const continuedBill = bill.continues && items.get(bill.continues.billId);
  return continuedBill ? listNearestDisputed(items, continuedBill) : [];
}
