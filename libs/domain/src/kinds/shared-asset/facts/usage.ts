// Facts about uses: whether the asset was returned in time, and what the use saved. An outcome is from "0" (missed) to
// "1" (kept), or `neutral` if it does not count.
import { lateOutcome, money, neutral, type Instant, type Money, type NewFact } from '@jointly/kernel';
import { calculateNetHire } from '../../../billing/hire';
import type { Slot } from '../events/schemas';
import { graceEnd } from '../state/bookings';
import { countDowntimeMinutes } from '../state/downtimes';
import type { RecordedSharedAssetEvent } from '../events';
import type { Asset, Booking } from '../state/asset';
import { usesOfNextInvoice } from '../state/uninvoiced';
import { requireUsage } from '../state/usage';
import { assetFact, commitmentEndedFacts, joinedFacts } from './about';
import {
  requireBookingOfEvent,
  dutyResultFacts,
  bookingResult,
  obligationDueFacts,
  confirmed,
  toBookingCommitment,
  voidedDutyFacts,
} from './bookings';
import type { HireBasis } from '../events/enums';
import { factIds } from '../../../parts/fact-ids';
import { calculateIncludedTax } from '../../../parts/tax';

/** A saving is `HARD` against a hire rate that a paper proves. The cost of owning an asset is always an estimate. */
export const classifyBaseline = ({ baselines }: Asset, baselineId: string, basis: HireBasis): 'HARD' | 'SOFT' =>
  basis === 'HIRE_RATE' && !baselines.get(baselineId)?.isEstimate ? 'HARD' : 'SOFT';

/** The booking was kept. From now on the enterprise has to return the asset. */
export function handedOver(asset: Asset, event: RecordedSharedAssetEvent<'AssetHandedOver'>): NewFact[] {
  const booking = requireBookingOfEvent(asset, event);
  const { isAsBooked, countsAsKept, at } = event.data;
  // `isAsBooked` means that nobody recorded the hand-over. Without `countsAsKept`, such a booking does not count.
  const outcome = isAsBooked && !countsAsKept ? neutral : '1';
  return [
    // The commitment of a displaced booking has ended, so it is stated again.
    ...(booking.status === 'DISPLACED' ? confirmed(asset, event) : []),
    ...bookingResult(asset, booking, event, { outcome, at }),
    ...obligationDueFacts(asset, booking, 'RETURN', event.association),
  ];
}

/**
 * A return that nobody has recorded does not count, since the custodian may only have forgotten to enter it. An event
 * without `isJudgedAtReturn` counts it as missed, unless the asset broke down during the use.
 */
export function overdue(asset: Asset, event: RecordedSharedAssetEvent<'ReturnOverdue'>): NewFact[] {
  const booking = requireBookingOfEvent(asset, event);
  const at = graceEnd(booking);
  const use = { start: requireUsage(booking).handedOverAt, end: at };
  return returnResult(asset, booking, event, {
    outcome: event.data.isJudgedAtReturn || countDowntimeMinutes(asset, booking, use) > 0 ? neutral : '0',
    at,
  });
}

/**
 * States whether the asset was returned in time. Its condition does not count, since damage is only a claim until
 * somebody decides on it. This result supersedes an earlier one, from an overdue return or from a wrong time.
 */
export function returned(
  asset: Asset,
  event: RecordedSharedAssetEvent<'AssetReturned' | 'UseCorrected' | 'UseCorrectedFromLogbook'>,
): NewFact[] {
  const booking = requireBookingOfEvent(asset, event);
  if (booking.isFromLogbook) return [];
  // A return has only its own time. A correction has the start and the end of the use.
  const use = 'at' in event.data ? { start: requireUsage(booking).handedOverAt, end: event.data.at } : event.data;
  const isReturnUnrecorded = 'isAsBooked' in event.data;
  const outcome = isReturnUnrecorded ? neutral : returnOutcome(asset, booking, use);
  return returnResult(asset, booking, event, { outcome, at: use.end });
}

/** States the result of the return. It supersedes the result of the earlier event in the booking's `returnJudgedBy`. */
const returnResult = (
  asset: Asset,
  booking: Booking,
  { eventId }: Pick<RecordedSharedAssetEvent, 'eventId'>,
  observation: { readonly outcome: string; readonly at: Instant },
): NewFact[] =>
  dutyResultFacts(asset, booking, 'RETURN', { ...observation, ...factIds('return', eventId, booking.returnJudgedBy) });

/**
 * Returns the outcome of a return. It falls from "1" to "0" during the grace period. A late return is neutral if the
 * asset broke down during the use, before it was due back.
 */
function returnOutcome(asset: Asset, booking: Booking, use: Slot): string {
  const { end, returnGraceHours } = booking;
  const isExcused = use.end > end && countDowntimeMinutes(asset, booking, use) > 0;
  return isExcused ? neutral : lateOutcome(end, use.end, returnGraceHours * 3_600_000);
}

/** A use without a booking promised nothing, so it has no effect on reliability. */
export const entered = (asset: Asset, { data }: RecordedSharedAssetEvent<'UseEntered'>): NewFact[] =>
  joinedFacts(asset, data.enterpriseId);

/** A withdrawn use counts neither for nor against the enterprise. */
export function withdrawn(asset: Asset, event: RecordedSharedAssetEvent<'UseWithdrawn'>): NewFact[] {
  const booking = requireBookingOfEvent(asset, event);
  if (!booking.confirmedBy) return [];
  return [
    ...commitmentEndedFacts(asset, toBookingCommitment(booking), event.eventId, booking.confirmedBy, booking.bookingId),
    ...voidedDutyFacts(asset, booking, 'BOOKING', event.association),
    ...voidedDutyFacts(asset, booking, 'RETURN', event.association),
  ];
}

type ComparedUse = RecordedSharedAssetEvent<'UsageBilled' | 'UseComparedAgain'>;

/** Prices elsewhere are without tax. So they are compared with the bill less the tax that it adds or passes on. */
export function calculateNetBill(asset: Asset, bill: ComparedUse['data']): Money {
  const price = money(calculateNetHire(bill), bill.amount.currency);
  // An association that adds tax to the whole price gets its suppliers' tax back, so it passes none on.
  if (bill.tax && asset.owner.enterpriseId === undefined) return price;
  // The hire rate comes first, if there is one.
  const taxRate = bill.baselines[0] && asset.baselines.get(bill.baselines[0].baselineId)?.includedTaxRate;
  return money(price.minor - calculateIncludedTax(price, taxRate), price.currency);
}

/**
 * States the saving of the use against each baseline, and the amount of its bill. A corrected bill states both again.
 */
export function saved(asset: Asset, { data, eventId }: ComparedUse): NewFact[] {
  const { enterpriseId: enterprise, bookingId, amount } = data;
  const jointCost = calculateNetBill(asset, data);
  const earlierEventId = asset.bookings.get(bookingId)?.bill?.billedBy;
  const savings = data.baselines.map(({ baselineId: baseline, basis, quantity, cost: baselineCost }) => {
    const comparison = { baseline, basis, class: classifyBaseline(asset, baseline, basis), quantity, baselineCost };
    const ids = factIds(`saving/${basis}`, eventId, earlierEventId);
    return assetFact(
      data,
      { fact: 'saving', stage: 'REALISED', enterprise, ...comparison, jointCost, ...ids },
      bookingId,
    );
  });
  const bill = { fact: 'obligationInvoiced', obligation: bookingId, enterprise, billed: amount.minor } as const;
  return [...savings, assetFact(data, bill, bookingId)];
}

/** Links each booking to the monthly invoice that bills it. */
export const invoiced = (asset: Asset, { data }: RecordedSharedAssetEvent<'UsesInvoiced'>): NewFact[] =>
  usesOfNextInvoice(asset).map(({ bookingId: obligation, enterpriseId: enterprise }) => {
    const invoice = data.memberInvoice.corrects ?? data.memberInvoice.billingId;
    return assetFact(asset, { fact: 'obligationInvoiced', obligation, enterprise, invoice }, obligation);
  });

/** A verified baseline is fixed, and uses can be compared with it. */
export const factsOfLockedBaseline = (
  asset: Asset,
  { data }: RecordedSharedAssetEvent<'HireBaselineVerified'>,
): NewFact[] => {
  const { baselineId: baseline, basis } = data;
  return [
    assetFact(data, { fact: 'baselineLocked', baseline, basis, class: classifyBaseline(asset, baseline, basis) }),
  ];
};
