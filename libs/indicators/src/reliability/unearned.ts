// Trust is earned by paying for what one gets. Booking a machine or paying ahead earns none by itself.
import { days, later, neutral, type Instant } from '@jointly/kernel';
import { isUnpaid, observedParts, type Discharge, type Obligation } from './obligations';

/** A payment that comes this late at most is late, but not missed. */
const lateButPaid = days(90);

export const isMissedPayment = ({ of, dueAt }: Obligation, { outcome, paidAt }: Discharge): boolean =>
  of === 'PAYMENT' && Number(outcome) === 0 && !(paidAt && paidAt <= later(dueAt, lateButPaid));

/** What a booking or a run has in common with its bill. */
const billKey = ({ enterprise, action, invoice = action.part }: Obligation): string =>
  `${enterprise}/${action.id}/${invoice}`;

/** A booking is valued before it is used. It earns no more than twice its bill, so a long one that costs little earns little. */
const billedShare = ({ value, billed = Infinity }: Obligation): number =>
  value?.minor ? Math.min(1, (2 * billed) / value.minor) : 1;

/** Leaves this share of what was kept. All that was broken remains, so that not paying never hides a late return. */
function withEarnedShare(part: Discharge, earned: number): Discharge[] {
  if (part.outcome === neutral) return [part];
  const kept = Number(part.outcome) * earned;
  const counted = 1 - Number(part.outcome) + kept;
  return counted > 0 ? [{ ...part, outcome: String(kept / counted), share: String(Number(part.share) * counted) }] : [];
}

/**
 * The obligations, in their order, as every figure of trust counts them. A booking, its return and a run earn nothing
 * while their bill is overdue or missed. A prepayment earns nothing until its purchase is billed.
 */
export function withoutUnearned(obligations: readonly Obligation[], asOf: Instant): Obligation[] {
  const isNotPaid = (one: Obligation) =>
    isUnpaid(one, asOf) || observedParts(one, asOf).some((part) => isMissedPayment(one, part));
  const unpaidBills = new Set(
    obligations.filter((obligation) => obligation.action.part && isNotPaid(obligation)).map(billKey),
  );
  return obligations.map((obligation) => {
    if (obligation.unbilled && !obligation.billed)
      return { ...obligation, discharges: obligation.discharges.filter(({ paidAt }) => !paidAt) };
    if (obligation.of === 'PAYMENT') return obligation;
    const earned = unpaidBills.has(billKey(obligation)) ? 0 : billedShare(obligation);
    if (earned === 1) return obligation;
    return { ...obligation, discharges: obligation.discharges.flatMap((part) => withEarnedShare(part, earned)) };
  });
}
