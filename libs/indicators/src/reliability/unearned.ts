// Removes the credit for kept obligations that should not raise an enterprise's reliability. An enterprise earns trust
// by paying for what it gets. Booking a machine or paying ahead earns no trust by itself.
//
// A discharge reports how a share of an obligation ended. Its outcome runs from '0' (missed) to '1' (kept), or is
// `neutral` if that share was excused.
import { days, later, neutral, type Instant } from '@jointly/kernel';
import { isUnpaid, observedParts, type Discharge, type Obligation } from './obligations';

/** A payment that comes within this time after its due date is late, but not missed. */
const longestDelay = days(90);

/** Whether a share of a payment has the outcome 0, and the enterprise did not pay it within `longestDelay`. */
export function isMissedPayment(
  { of: kind, dueAt }: Obligation,
  { outcome, paidAt, lateAfter = dueAt }: Discharge,
): boolean {
  if (kind !== 'PAYMENT' || Number(outcome) !== 0) return false;
  if (!paidAt) return true;
  return paidAt > later(lateAfter, longestDelay);
}

/** Returns a key that a booking or a joint run has in common with its bill. */
function billKey({ enterprise, action, invoice: monthlyInvoice }: Obligation): string {
  // `action.part` is the id of a booking, a joint run or a monthly invoice within the joint action.
  const billId = monthlyInvoice ?? action.part;
  return `${enterprise}/${action.id}/${billId}`;
}

/**
 * Returns the share of an obligation's value that can earn trust. A booking is valued before it is used, and earns no
 * more than twice its bill: one that was valued at 1,000 and billed at 100 earns a share of 0.2.
 */
function calculateEarnedShare({ value, billed }: Obligation): number {
  const valueMinor = value?.minor ?? 0;
  if (valueMinor === 0 || billed === undefined) return 1;
  const earnableMinor = 2 * billed;
  return Math.min(1, earnableMinor / valueMinor);
}

/**
 * Shrinks what was kept of a discharge to the earned share. All that was broken remains, so that not paying never hides
 * a late return. An outcome of 0.8 with an earned share of 0.5 leaves 0.4 kept and 0.2 broken: the share shrinks to 0.6
 * of what it was, with an outcome of 0.4 / 0.6. The list is empty if nothing remains.
 */
function withEarnedShare(discharge: Discharge, earnedShare: number): Discharge[] {
  if (discharge.outcome === neutral) return [discharge];
  const keptShare = Number(discharge.outcome) * earnedShare;
  const brokenShare = 1 - Number(discharge.outcome);
  const remainingShare = brokenShare + keptShare;
  if (remainingShare > 0) {
    const outcome = String(keptShare / remainingShare);
    const share = String(Number(discharge.share) * remainingShare);
    return [{ ...discharge, outcome, share }];
  }
  return [];
}

const isOverdueOrMissed = (obligation: Obligation, asOf: Instant): boolean =>
  isUnpaid(obligation, asOf) ||
  observedParts(obligation, asOf).some((discharge) => isMissedPayment(obligation, discharge));

/**
 * Returns the obligation with only the credit that it has earned.
 * @param unpaidBills the `billKey` of each bill that is overdue or was missed
 */
function reduceToEarned(obligation: Obligation, unpaidBills: ReadonlySet<string>): Obligation {
  const { discharges } = obligation;
  // The payments of a prepayment are left out until a bill uses it, since the enterprise could get the money back.
  const isAwaitingBill = obligation.unbilled && !obligation.billed;
  if (isAwaitingBill) return { ...obligation, discharges: discharges.filter(({ paidAt }) => !paidAt) };
  if (obligation.of === 'PAYMENT') return obligation;
  const earnedShare = unpaidBills.has(billKey(obligation)) ? 0 : calculateEarnedShare(obligation);
  if (earnedShare === 1) return obligation;
  return { ...obligation, discharges: discharges.flatMap((discharge) => withEarnedShare(discharge, earnedShare)) };
}

/**
 * Returns the obligations in the same order, without the credit that they have not earned. Every figure of trust counts
 * them in this form. A booking, the return of the equipment and a joint run earn nothing while their bill is overdue or
 * missed. A prepayment earns nothing until its purchase is billed.
 */
export function withoutUnearned(obligations: readonly Obligation[], asOf: Instant): Obligation[] {
  // Only an obligation in a part of a joint action, such as a booking or a monthly invoice, can be such a bill.
  const possibleBills = obligations.filter(({ action }) => Boolean(action.part));
  const unpaidObligations = possibleBills.filter((obligation) => isOverdueOrMissed(obligation, asOf));
  const unpaidBills = new Set(unpaidObligations.map(billKey));
  return obligations.map((obligation) => reduceToEarned(obligation, unpaidBills));
}
