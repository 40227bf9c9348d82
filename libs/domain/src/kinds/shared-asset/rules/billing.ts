// Calculates the bill for a use of an asset, and the fees for no-shows and late releases. A use is priced by the tariff
// at its hand-over: by the hour, by the meter or by the booking. The bill also says what the same use would have cost
// by each baseline, such as a hire rate, so that the saving can be shown.
import { pick } from 'es-toolkit';
import {
  daysAfter,
  Decimal,
  earliest,
  ifSet,
  latest,
  money,
  orThrow,
  partId,
  quantityFromDecimal,
  type Instant,
  type Quantity,
  type Refusal,
} from '@jointly/kernel';
import { calculateHireBill } from '../../../billing/hire';
import { amountAt, exactAmount } from '../../../framework/price';
import type { SharedAssetEvent, RecordedSharedAssetEvent } from '../events';

import type { Asset, Booking, HireBaseline } from '../state/asset';
import type { FeeCause } from '../events/enums';
import { requireReturnTime, requireUsage } from '../state/usage';
import { countBookings, getHireTerms, hours, minutesBetween, priceQuantity } from './tariffs';
import type { HireBasis } from '../events/enums';
import { amountRefusal } from '../../../joint-action/amounts';
import { calendarLater } from '../../../parts/time-zone';
import { bookingIds } from '../state/bookings';
import { countDowntimeMinutes } from '../state/downtimes';
import { feesByCause, tariffAt } from '../state/tariffs';
import { piecesOf, wasHeldByOthers } from '../state/pieces';
import { buildOwnInvoice } from './invoices';
import { planMonthlyInvoice, type InvoiceTiming } from './invoice-time';
import { dateUse } from './use-day';

type Billed = RecordedSharedAssetEvent<'UsageBilled'>['data'];
type Bill = Pick<
  Billed,
  'interval' | 'tariffId' | 'basis' | 'rate' | 'quantity' | 'minimumApplied' | 'amount' | 'baselines'
>;

interface Timing extends InvoiceTiming {
  /** The bill of the withdrawn use that this one replaces. Its rate of the association's fee stays. */
  readonly withdrawnBill?: Booking['bill'];
}

/**
 * Returns the event that bills a finished use, or that replaces its earlier bill. Payment is due some days after `at`.
 * With monthly invoices, it is due some days after the invoice.
 */
export function billEvents(asset: Asset, booking: Booking, at: Instant, timing: Timing = {}): SharedAssetEvent[] {
  const { bill: earlierBill, member } = booking;
  const priced = priceUse(asset, booking);
  const terms = getHireTerms(asset, tariffAt(asset, requireUsage(booking).handedOverAt));
  const { ownersAmount, ...amounts } = calculateHireBill(priced.amount, terms, earlierBill ?? timing.withdrawnBill);
  const { enterpriseId } = asset.owner;
  const earnings = enterpriseId && { owner: { enterpriseId, amount: ownersAmount } };
  // A corrected bill needs an id of its own, so it is made from the event of the earlier bill.
  const chargeId = partId('charge', earlierBill?.billedBy ?? booking.bookingId, 'use');
  const replaces = earlierBill && pick(earlierBill, ['chargeId', 'amount', 'ownersAmount', 'tax', 'taxRate']);
  const invoicing = planMonthlyInvoice(asset, booking, amounts.amount, at, timing);
  const charge = {
    chargeId,
    dueAt: calculateDueDateOfUse(asset, booking, at, invoicing.invoiceAt),
    ...dateUse(asset, booking, invoicing.invoiceAt),
    ...invoicing,
    member,
    ...(replaces && { replaces, revises: true as const }),
  };
  const data = { ...bookingIds(asset, booking), ...charge, ...priced, ...amounts, ...earnings };
  const invoice = booking.isInvoicedMonthly ? undefined : buildOwnInvoice(asset, booking, data);
  return [{ type: 'UsageBilled', data: { ...data, ...ifSet({ memberInvoice: invoice }) } }];
}

/** The ids of fees are derived from these words, so the words never change. */
const feeIdSuffixes: Readonly<Record<FeeCause, string>> = { NO_SHOW: 'no-show', LATE_RELEASE: 'late-release' };

/**
 * Returns the event that charges a fee, if the tariff at the booking's start has one. The fee is at most what it was
 * when the booking was confirmed. A fee can be charged for only a fraction of the booked time.
 */
export function bookingFeeEvents(
  asset: Asset,
  booking: Booking,
  cause: FeeCause,
  at: Instant,
  chargedFraction = new Decimal(1),
): SharedAssetEvent[] {
  const tariff = tariffAt(asset, booking.start);
  if (!tariff) return [];
  const feeByTariff = feesByCause(tariff)[cause];
  const feeWhenConfirmed = booking.feesAtMost?.[cause] ?? 0;
  const fullFee = Math.min(feeByTariff, feeWhenConfirmed) * piecesOf(booking);
  // A fraction such as a third is not exact, and must not cost a cent less for that.
  const amount = money(chargedFraction.times(fullFee).toDecimalPlaces(6).floor().toNumber(), asset.currency);
  if (amount.minor === 0) return [];
  const { tariffId } = tariff;
  const chargeId = partId('charge', booking.bookingId, feeIdSuffixes[cause]);
  const data = {
    ...bookingIds(asset, booking),
    cause,
    tariffId,
    chargeId,
    amount,
    dueAt: calculateDueDate(booking, at),
  };
  return [{ type: 'BookingFeeCharged', data }];
}

const calculateDueDate = ({ paymentDueDays }: Booking, at: Instant): Instant => daysAfter(at, paymentDueDays);

/** An invoice that is issued at midnight is also due at midnight, even if the clocks change in between. */
const calculateDueDateOfUse = ({ timeZone }: Asset, use: Booking, at: Instant, invoiceAt = at): Instant =>
  invoiceAt > at ? calendarLater(invoiceAt, { days: use.paymentDueDays }, timeZone) : calculateDueDate(use, at);

/** The price of a use that has ended, without tax, by the tariff at its hand-over and its current readings. */
function priceUse(asset: Asset, booking: Booking): Bill {
  const tariff = tariffAt(asset, requireUsage(booking).handedOverAt);
  const interval = meterInterval(asset, booking);
  const baselines = baselineCosts(asset, booking);
  const otherFields = { ...ifSet({ interval }), baselines };
  if (!tariff || booking.excused || (tariff.basis !== 'METER' && wasDownThroughout(asset, booking))) {
    const amount = { minor: 0, currency: asset.currency };
    return { quantity: hours(billedMinutes(asset, booking)), minimumApplied: false, amount, ...otherFields };
  }
  const { tariffId, basis } = tariff;
  return {
    tariffId,
    basis,
    ...priceQuantity(tariff, booking.member, billedQuantity(basis, asset, booking), booking),
    ...otherFields,
  };
}

/** Such a booking costs nothing, even with a minimum charge or a price by the booking. */
function wasDownThroughout(asset: Asset, booking: Booking): boolean {
  const use = { start: requireUsage(booking).handedOverAt, end: requireReturnTime(booking) };
  return billedMinutes(asset, booking) === 0 && countDowntimeMinutes(asset, booking, use) > 0;
}

/** Whether a bill is for no time and no money, as after a downtime or an excuse. Its booking then counts as no use. */
export const isBillForNoUse = ({ basis, quantity, amount }: Pick<Bill, 'basis' | 'quantity' | 'amount'>): boolean =>
  basis !== 'METER' && Number(quantity.value) === 0 && amount.minor === 0;

function billedQuantity(basis: 'HOUR' | 'METER' | 'BOOKING', asset: Asset, booking: Booking): Quantity {
  if (basis === 'HOUR') return hours(billedMinutes(asset, booking));
  if (basis === 'BOOKING') return countBookings(booking);
  // The preview of a corrected tariff can ask for a price by the meter although the asset has none.
  return unitsUsed(asset, booking) ?? { value: '0', unit: asset.meterUnit ?? '' };
}

/**
 * Returns the minutes to bill. They count from the booked start, or from an earlier hand-over, until the return, since
 * nobody else could use the asset then. Nobody pays for time in which the asset was out of service, or in which the
 * previous user still had it.
 */
function billedMinutes(asset: Asset, booking: Booking): number {
  const { handedOverAt } = requireUsage(booking);
  const hadToWait = wasHeldByOthers(asset, booking, { start: booking.start, end: handedOverAt });
  const billedFrom = hadToWait ? handedOverAt : earliest(booking.start, handedOverAt);
  return minutesInService(asset, booking, billedFrom);
}

/** The minutes of all pieces from `start` until the return, without downtime. An excused use has none. */
function minutesInService(asset: Asset, booking: Booking, start: Instant): number {
  const end = booking.excused ? start : requireReturnTime(booking);
  return (
    Math.max(0, minutesBetween(start, end) - countDowntimeMinutes(asset, booking, { start, end })) * piecesOf(booking)
  );
}

/** The meter readings at the hand-over and the return, with later corrections. An excused use has no units. */
function meterInterval({ readings }: Asset, { usage, excused }: Booking): { from: string; to: string } | undefined {
  const findReadingValue = (id?: string): string | undefined =>
    readings.findLast(({ readingId }) => readingId === id)?.value;
  const from = findReadingValue(usage?.outReadingId);
  const to = findReadingValue(usage?.inReadingId);
  if (from === undefined || to === undefined) return undefined;
  return excused ? { from, to: from } : { from, to };
}

function unitsUsed(asset: Asset, booking: Booking): Quantity | undefined {
  const interval = meterInterval(asset, booking);
  return interval && quantityFromDecimal(new Decimal(interval.to).minus(interval.from), requireMeterUnit(asset));
}

/** Only an asset with a meter has readings. */
const requireMeterUnit = ({ meterUnit }: Asset): string => orThrow(meterUnit, 'the unit of the asset’s meter');

/**
 * The cost of the same use elsewhere or alone, by the latest baseline of each basis that was verified before the
 * hand-over. A baseline that gives an impossible amount is left out, so that the bill is not delayed.
 */
export function baselineCosts(asset: Asset, booking: Booking): Bill['baselines'] {
  const { handedOverAt } = requireUsage(booking);
  // A use before the commissioning gets the baselines of that moment, as it gets the tariff.
  const comparedAt = latest(handedOverAt, asset.commissionedAt ?? handedOverAt);
  return (['HIRE_RATE', 'OWN_OWNERSHIP'] as const).flatMap((basis) => {
    const baseline = verifiedBaseline(asset, basis, comparedAt);
    if (!baseline) return [];
    const quantity = comparedQuantity(baseline, asset, booking);
    if (!quantity) return [];
    const isImpossibleAmount = amountRefusal(exactAmount(baseline.rate, quantity), 'rate') !== undefined;
    if (isImpossibleAmount) return [];
    return [{ baselineId: baseline.baselineId, basis, quantity, cost: amountAt(baseline.rate, quantity) }];
  });
}

/** The quantity in the baseline's unit. Hours are those used and not those booked, since nobody would hire more. */
function comparedQuantity({ per }: HireBaseline, asset: Asset, booking: Booking): Quantity | undefined {
  if (per === 'METER') return unitsUsed(asset, booking);
  const minutes = minutesInService(asset, booking, requireUsage(booking).handedOverAt);
  return per === 'HOUR' ? hours(minutes) : countBookings(minutes > 0 ? booking : { pieces: 0 });
}

const verifiedBaseline = ({ baselines }: Asset, basis: HireBasis, at: Instant): HireBaseline | undefined =>
  baselines
    .valueSeq()
    .filter((baseline) => baseline.basis === basis && baseline.verifiedAt !== undefined && baseline.verifiedAt <= at)
    .maxBy(({ verifiedAt }) => verifiedAt);

/** The refusal if the use would cost more than the largest amount. Only a wrong reading can lead to this. */
export function useRefusal(asset: Asset, booking: Booking): Refusal | undefined {
  const tariff = tariffAt(asset, requireUsage(booking).handedOverAt);
  if (tariff?.basis !== 'METER') return undefined;
  const units = unitsUsed(asset, booking);
  if (!units) return undefined;
  const rate = booking.member ? tariff.member : tariff.nonMember;
  return amountRefusal(exactAmount(rate, units), 'reading');
}
