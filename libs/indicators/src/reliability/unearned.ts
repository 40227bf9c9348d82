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
export function isMissedPayment({ of: kind, dueAt }: Obligation, { outcome, paidAt }: Discharge): boolean {
  if (kind !== 'PAYMENT' || Number(outcome) !== 0) return false;
  return !paidAt || paidAt > later(dueAt, longestDelay);
}

/** Returns a key that a booking or a joint run has in common with its bill. */
const billKey = ({ enterprise, action, invoice = action.part }: Obligation): string =>
  `${enterprise}/${action.id}/${invoice}`;

/**
 * Returns the share of an obligation's value that can earn trust. A booking is valued before it is used, and earns no
 * more than twice its bill: one that was valued at 1,000 and billed at 100 earns a share of 0.2.
 */
function calculateEarnedShare({ value, billed = Infinity }: Obligation): number {
  if (!value?.minor) return 1;
  return Math.min(1, (2 * billed) / value.minor);
}

/**
 * Shrinks what was kept of a discharge to the earned share. All that was broken remains, so that not paying never hides
 * a late return. An outcome of 0.8 with an earned share of 0.5 leaves 0.4 kept and 0.2 broken: the share shrinks to 0.6
 * of what it was, with an outcome of 0.4 / 0.6. The list is empty if nothing remains.
 */
function withEarnedShare(part: Discharge, earnedShare: number): Discharge[] {
  if (part.outcome === neutral) return [part];
  const keptShare = Number(part.outcome) * earnedShare;
  const brokenShare = 1 - Number(part.outcome);
  const remainingShare = brokenShare + keptShare;
  if (remainingShare > 0)
    return [
      { ...part, outcome: String(keptShare / remainingShare), share: String(Number(part.share) * remainingShare) },
    ];
  return [];
}

const isOverdueOrMissed = (obligation: Obligation, asOf: Instant): boolean =>
  isUnpaid(obligation, asOf) || observedParts(obligation, asOf).some((part) => isMissedPayment(obligation, part));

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
  return { ...obligation, discharges: discharges.flatMap((part) => withEarnedShare(part, earnedShare)) };
}

/**
 * Returns the obligations in the same order, without the credit that they have not earned. Every figure of trust counts
 * them in this form. A booking, the return of the equipment and a joint run earn nothing while their bill is overdue or
 * missed. A prepayment earns nothing until its purchase is billed.
 */
export function withoutUnearned(obligations: readonly Obligation[], asOf: Instant): Obligation[] {
  const unpaidObligations = obligations.filter(
    (obligation) => obligation.action.part && isOverdueOrMissed(obligation, asOf),
  );
  const unpaidBills = new Set(unpaidObligations.map(billKey));
  return obligations.map((obligation) => reduceToEarned(obligation, unpaidBills));
}
