// How entered, disputed and withdrawn uses change the state of an asset.
import { omit, sumBy } from 'es-toolkit';
import { ifSet, money, type EventOf } from '@jointly/kernel';
import { addDelegate } from '../../../../authority/delegates';
import type { FoldTable } from '../../../../framework/fold-table';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { RecordedSharedAssetEvent } from '../../events';
import type * as pastUseEvents from '../../events/past-use';
import type { Asset, Booking, SharedAssetState } from '../asset';
import { amendedBooking, minutesOf, withBooking } from '../bookings';
import { calculateTaxDifference, sumUninvoiced } from '../uninvoiced';
import { requireUsage } from '../usage';
import { withoutFalseAlarm } from '../wear';

export const pastUseFolds: FoldTable<SharedAssetState, EventOf<typeof pastUseEvents>> = {
  UseEntered: (asset, event) => {
    const { enterpriseId, otherDelegateIds = [] } = event.data;
    const delegates = otherDelegateIds.reduce(
      (knownDelegates, person) => addDelegate(knownDelegates, enterpriseId, person),
      asset.delegates,
    );
    return withBooking({ ...asset, delegates, readings: withReadings(asset, event.data) }, toBooking(asset, event));
  },
  UseConfirmed: (asset, { data }) => {
    const usage = { ...requireUsage(getOrThrow(asset.bookings, data.bookingId)), ...toReadingIds(data) };
    return amendedBooking({ ...asset, readings: withReadings(asset, data) }, data, { usage });
  },
  UseWithdrawn: (asset, { data: { bookingId }, recordedAt: closedAt }) => {
    const booking = omit(getOrThrow(asset.bookings, bookingId), ['usage', 'bill', 'blamedBy', 'dispute']);
    const mark = booking.status === 'NO_SHOW' && !booking.excused && { wasMissed: true as const };
    const readings = asset.readings.filter((reading) => reading.bookingId !== bookingId);
    // `withoutFalseAlarm` resets maintenance that was due only because of the removed readings.
    const assetWithoutUse = withoutFalseAlarm({ ...withoutCancelledLines(asset, bookingId), readings });
    return withBooking(assetWithoutUse, { ...booking, ...mark, status: 'RELEASED', closedAt });
  },
  UseDisputed: (asset, { data }) => amendedBooking(asset, data, { dispute: 'OPEN' }),
  UseUpheld: (asset, { data }) => amendedBooking(asset, data, { dispute: 'UPHELD' }),
};

type Entered = RecordedSharedAssetEvent<'UseEntered'>;
type LoggedUse = RecordedSharedAssetEvent<'UseConfirmed'>['data'];

const toReadingIds = ({ readings }: LoggedUse) =>
  ifSet({ outReadingId: readings?.first.readingId, inReadingId: readings?.last.readingId });

/** A use from the logbook is kept as a booking. Its terms for releases and returns have no effect. */
function toBooking({ currency }: Asset, { data, recordedAt }: Entered): Booking {
  const { start, end } = data;
  const usage = { handedOverAt: start, returnedAt: end, usedMinutes: minutesOf(data), reviewEndsAt: recordedAt };
  return {
    ...omit(data, ['assetId', 'readings', 'corrects', 'otherDelegateIds']),
    isFromLogbook: true,
    status: 'RETURNED',
    usage: { ...usage, ...toReadingIds(data) },
    cutOffAt: start,
    cutOffPassed: true,
    noShowAt: start,
    lateReleaseOutcome: '1',
    returnGraceHours: 0,
    expectedCharge: null,
    reference: money(0, currency),
  };
}

/** Returns the asset's meter readings with the two readings of the entered use inserted, in the order of time. */
function withReadings({ readings }: Asset, { bookingId, start, end, readings: enteredReadings }: LoggedUse) {
  if (!enteredReadings) return readings;
  const firstIndex = readings.count(({ at }) => at <= start);
  const withFirst = readings.insert(firstIndex, { ...enteredReadings.first, at: start, bookingId });
  const lastIndex = withFirst.count(({ at }) => at < end);
  return withFirst.insert(lastIndex, { ...enteredReadings.last, at: end, bookingId });
}

/**
 * Removes the bills of a withdrawn use from those that wait for a monthly invoice, if they add up to zero. Otherwise
 * the invoice would have one line for the use and a second line that takes it back.
 */
function withoutCancelledLines(asset: Asset, bookingId: string): Asset {
  const { uninvoiced = [] } = asset;
  const tax = sumBy(uninvoiced, (use) => (use.bookingId === bookingId ? calculateTaxDifference(use) : 0));
  if (uninvoiced.length === 0 || sumUninvoiced(asset, bookingId) !== 0 || tax !== 0) return asset;
  return { ...asset, uninvoiced: uninvoiced.filter((use) => use.bookingId !== bookingId) };
}
