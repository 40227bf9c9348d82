// How hand-overs, returns and bills change the state of an asset.
// `returnJudgedBy` is the latest event that judged whether a return was in time, and `billedBy` the latest one with a
// use's bill or comparison. A later event needs these ids to supersede them. A baseline is the price of doing without
// the shared asset, and `tradedAt` is the day on which a bill counts in the books.
import { omit } from 'es-toolkit';
import { Map, Set } from 'immutable';
import { ifSet, money, type EventOf, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { FoldTable } from '../../../../framework/fold-table';
import { amendedBooking, withBooking } from '../bookings';
import type { Asset, SharedAssetState } from '../asset';
import { withTaxOfInvoice, withTaxOfUse } from '../taxed-charges';
import { billedTime, requireUsage } from '../usage';
import { withoutFalseAlarm } from '../wear';
import { withCorrectedReading } from '../readings';
import type { RecordedSharedAssetEvent } from '../../events';
import type * as usageEvents from '../../events/usage';
import {
  addUninvoiced,
  changesAmounts,
  usesOfNextInvoice,
  withNextInvoiceIssued,
  withRedatedQueue,
} from '../uninvoiced';

export const usageFolds: FoldTable<SharedAssetState, EventOf<typeof usageEvents>> = {
  AssetHandedOver: (asset, { data }) => {
    const { bookingId, enterpriseId, at, readingId, isAsBooked, otherDelegateIds } = data;
    const usage = { handedOverAt: at, ...ifSet({ outReadingId: readingId, isAsBooked }) };
    // If the hand-over is recorded late, the booking has counted as a no-show. The fields from that are removed.
    const booking = omit(getOrThrow(asset.bookings, bookingId), ['closedAt', 'blamedBy', 'excused']);
    const delegates = otherDelegateIds
      ? asset.delegates.update(enterpriseId, Set(), (delegateIds) => delegateIds.union(otherDelegateIds))
      : asset.delegates;
    return withBooking(withReading({ ...asset, delegates }, data), { ...booking, status: 'IN_USE', usage });
  },
  ReturnOverdue: (asset, { data, eventId }) => amendedBooking(asset, data, { returnJudgedBy: eventId }),
  AssetReturned: (asset, { data, eventId }) => {
    const { bookingId, at, readingId, usedMinutes, reviewEndsAt } = data;
    const usage = {
      ...requireUsage(getOrThrow(asset.bookings, bookingId)),
      returnedAt: at,
      usedMinutes,
      reviewEndsAt,
      ...ifSet({ inReadingId: readingId }),
    };
    return amendedBooking(withReading(asset, data), data, { status: 'RETURNED', usage, returnJudgedBy: eventId });
  },
  UseCorrected: withCorrectedTimes,
  UseCorrectedFromLogbook: withCorrectedTimes,
  MeterRead: (asset, { data }) => withReading(asset, data),
  // Maintenance that was due only because of the wrong reading is no longer due.
  MeterReadingCorrected: (asset, { data }) =>
    withoutFalseAlarm(withCorrectedReading(asset, data.readingId, data.reading)),
  UsageBilled: (asset, { data, eventId, recordedAt }) => {
    const { chargeId, amount, owner, quantity, replaces, tradedAt, tax, taxRate } = data;
    const ownersAmount = owner?.amount ?? money(0, amount.currency);
    const use = getOrThrow(asset.bookings, data.bookingId);
    const earlierChargeIds = use.bill?.tradedAt && [...(use.bill.earlierChargeIds ?? []), use.bill.chargeId];
    const bill = {
      chargeId,
      amount,
      ownersAmount,
      quantity,
      billedBy: eventId,
      ...ifSet({
        tradedAt,
        earlierChargeIds,
        tax,
        taxRate,
        invoiceId: use.bill?.invoiceId ?? data.memberInvoice?.billingId,
      }),
    };
    // A corrected bill replaces an earlier one, which has already closed the booking.
    const closedAtField = replaces ? {} : { closedAt: recordedAt };
    const time = billedTime(use);
    // `uninvoiced` is the queue of the bills that wait for an invoice. A bill that changes no amount needs none.
    const waitsForInvoice = data.invoiceAt !== undefined && changesAmounts(data);
    const assetAfter = withComparedRates(withRedatedQueue(withTaxOfUse(asset, use, bill), data), data.baselines);
    const uninvoicedField = waitsForInvoice ? { uninvoiced: addUninvoiced(assetAfter, { ...data, ...time }) } : {};
    return amendedBooking({ ...assetAfter, ...uninvoicedField }, data, { status: 'BILLED', bill, ...closedAtField });
  },
  UseComparedAgain: (asset, { data, eventId: billedBy }) => {
    const { bill } = getOrThrow(asset.bookings, data.bookingId);
    return bill ? amendedBooking(asset, data, { bill: { ...bill, billedBy } }) : asset;
  },
  UsesInvoiced: (asset, { data }) =>
    withTaxOfInvoice(withNextInvoiceIssued(asset, data.memberInvoice.billingId), data, usesOfNextInvoice(asset)),
  BookingFeeCharged: (asset, { data }) => {
    const { chargeId, amount } = data;
    return amendedBooking(asset, data, { fee: { chargeId, amount } });
  },
  BookingFeeWaived: (asset, { data: { bookingId } }) => {
    const { fee: _, ...booking } = getOrThrow(asset.bookings, bookingId);
    return withBooking(asset, booking);
  },
  DamageReported: (asset, { data: { damageId, reportedBy: by, bookingId = '' } }) => {
    const damages: NonNullable<Asset['damages']> = asset.damages ?? Map();
    const enterpriseId = asset.bookings.get(bookingId)?.enterpriseId;
    return { ...asset, damages: damages.set(damageId, { by, ...ifSet({ enterpriseId }) }) };
  },
  DamageReportWithdrawn: (asset, { data }) => ({
    ...asset,
    ...ifSet({ damages: asset.damages?.delete(data.damageId) }),
  }),
};

/** Marks the baselines that a use was compared with. */
const withComparedRates = (asset: Asset, comparisons: readonly { readonly baselineId: string }[]): Asset => ({
  ...asset,
  baselines: comparisons.reduce(
    (baselines, { baselineId }) => baselines.update(baselineId, (rate) => rate && { ...rate, isCompared: true }),
    asset.baselines,
  ),
});

/** The meter reading in an event. It has no id and no value if the meter was not read. */
interface ReadingInEvent {
  readonly at: Instant;
  readonly readingId?: string;
  readonly reading?: string;
  readonly bookingId?: string;
}

function withReading(asset: Asset, { at, readingId, reading: value, bookingId }: ReadingInEvent): Asset {
  if (readingId === undefined || value === undefined) return asset;
  return { ...asset, readings: asset.readings.push({ readingId, at, value, ...ifSet({ bookingId }) }) };
}

type Corrected = RecordedSharedAssetEvent<'UseCorrected' | 'UseCorrectedFromLogbook'>;

/** Sets the corrected times of a use, and ends a dispute about it. Its meter readings keep their times. */
function withCorrectedTimes(asset: Asset, { data, eventId }: Corrected): Asset {
  const { start: handedOverAt, end: returnedAt, usedMinutes } = data;
  const booking = omit(getOrThrow(asset.bookings, data.bookingId), ['dispute']);
  const usage = { ...requireUsage(booking), handedOverAt, returnedAt, usedMinutes };
  // A use from the logbook has no booked time of its own.
  const time = booking.isFromLogbook ? { start: handedOverAt, end: returnedAt } : {};
  return withBooking(asset, { ...booking, ...time, usage, returnJudgedBy: eventId });
}
