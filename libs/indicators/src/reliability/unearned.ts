// Trust is earned by paying for what one gets. Booking a machine or paying ahead earns none by itself.
import { days, later, neutral, type Instant } from '@jointly/kernel';
import { observedParts, type Discharge, type Obligation } from './obligations';

/** A payment that comes this late at most is late, but not missed. */
const lateButPaid = days(90);

export const isMissedPayment = ({ of, dueAt }: Obligation, { outcome, paidAt }: Discharge): boolean =>
  of === 'PAYMENT' && Number(outcome) === 0 && !(paidAt && paidAt <= later(dueAt, lateButPaid));

/** What a booking or a run has in common with its bill. */
const billKey = ({ enterprise, action, invoice = action.part }: Obligation): string =>
  `${enterprise}/${action.id}/${invoice}`;

/** Only what was broken remains, so that not paying never hides a late return. */
const brokenShare = (part: Discharge): Discharge[] => {
  if (part.outcome === neutral) return [part];
  const share = Number(part.share) * (1 - Number(part.outcome));
  return share > 0 ? [{ ...part, outcome: '0', share: share.toFixed(6) }] : [];
};

/**
 * The obligations, in their order, as every figure of trust counts them. A booking, its return and a run earn nothing
 * while their bill is missed. A prepayment earns nothing until its purchase is billed.
 */
export function withoutUnearned(obligations: readonly Obligation[], asOf: Instant): Obligation[] {
  const isMissed = (one: Obligation) => observedParts(one, asOf).some((part) => isMissedPayment(one, part));
  const missedBills = new Set(obligations.filter((one) => one.action.part && isMissed(one)).map(billKey));
  return obligations.map((one) => {
    if (one.unbilled) return { ...one, discharges: one.discharges.filter(({ paidAt }) => !paidAt) };
    const isUnpaidUse = one.of !== 'PAYMENT' && missedBills.has(billKey(one));
    return isUnpaidUse ? { ...one, discharges: one.discharges.flatMap(brokenShare) } : one;
  });
}
