// Keeps bookings up to date from the hand-over of the asset to the bill.
import { calculateNetHire } from '@jointly/domain';
import { Decimal, earliest, latest, type Instant } from '@jointly/kernel';
import { dataWithSealPlaces, documentsUnchanged } from '../../documents';
import type { BillDocument } from '../booking-documents';
import type { LedgerRow } from '../documents';
import type { AssetTables } from '../tables';
import { updateBooking, updateAssetDetails, type AssetFolds, type EventOfType } from './update';
import { noteLength } from './booking';
import { correctReading, noteReading } from './readings';

export const usageFolds = {
  AssetHandedOver: (event, tables) => {
    const handOver = { ...dataWithSealPlaces(event), recordedById: event.metadata.actor };
    updateBooking(event, tables, ({ start, end }) => ({
      status: 'IN_USE',
      takenFrom: earliest(start, handOver.at),
      // The booking may have counted as a no-show until its hand-over was recorded.
      takenUntil: end,
      ending: null,
      displacement: null,
      handOver,
    }));
    noteReadingAndLength(event, 'HAND_OVER', tables);
  },
  ReturnOverdue: (event, tables) => updateBooking(event, tables, { overdueAt: event.occurredAt }),
  AssetReturned: (event, tables) => {
    const returned = { ...dataWithSealPlaces(event), recordedById: event.metadata.actor };
    updateBooking(event, tables, ({ end, overdueAt }) => ({
      status: 'RETURNED',
      overdueAt: overdueAfterReturn(overdueAt, returned.at),
      takenUntil: earliest(end, returned.at),
      return: returned,
    }));
    noteReadingAndLength(event, 'RETURN', tables);
  },
  UseCorrected: correctTimes,
  UseCorrectedFromLogbook: correctTimes,
  MeterRead: (event, tables) => {
    const { readingId: id, at, reading } = event.data;
    noteReading(event, { id, of: 'READING', at, reading }, tables);
  },
  MeterReadingCorrected: correctReading,
  UsageBilled: (event, tables) => {
    const { baselines: comparisons, owner: _, memberInvoice: _invoice, replaces, ...billed } = event.data;
    const billBefore = tables.bookings.getOrThrow(event.data.bookingId).bill;
    updateBooking(event, tables, {
      status: 'BILLED',
      bill: { ...billed, comparisons, billedAt: event.occurredAt, replaced: replaces?.amount ?? null },
    });
    // Only the difference is entered, at the time of the correction. So the sums of past periods do not change.
    const units = countUnits(billed.interval).minus(countUnits(billBefore?.interval));
    const addedAmount = calculateNetHire(billed) - (replaces ? calculateNetHire(replaces) : 0);
    appendToLedger(event, 'USE', addedAmount, units, tables);
  },
  UseComparedAgain: (event, tables) =>
    updateBooking(event, tables, ({ bill }) => ({ bill: bill && { ...bill, comparisons: event.data.baselines } })),
  UsesInvoiced: documentsUnchanged,
  BookingFeeCharged: (event, tables) => {
    updateBooking(event, tables, { fee: { ...event.data, waivedAt: null } });
    appendToLedger(event, 'FEE', event.data.amount.minor, noUnits, tables);
  },
  BookingFeeWaived: (event, tables) => {
    // The fee is returned when the hand-over is recorded, even if the hand-over itself was earlier.
    const waivedAt = event.recordedAt;
    updateBooking(event, tables, ({ fee }) => ({ fee: fee && { ...fee, waivedAt } }));
    appendToLedger({ ...event, occurredAt: waivedAt }, 'FEE', -event.data.amount.minor, noUnits, tables);
  },
  DamageReported: (event, tables) => {
    const { assetId: _, damageId: id, reportedBy: reportedById, ...damage } = dataWithSealPlaces(event);
    updateAssetDetails(event, tables, ({ damages }) => ({
      damages: [...damages, { id, ...damage, reportedById, at: event.occurredAt }],
    }));
  },
  DamageReportWithdrawn: (event, tables) =>
    updateAssetDetails(event, tables, ({ damages }) => ({
      damages: damages.filter(({ id }) => id !== event.data.damageId),
    })),
} satisfies AssetFolds;

/**
 * Notes the meter reading, and how long the booking occupies the asset: longer than was booked if the asset was
 * collected early or returned late.
 */
function noteReadingAndLength(
  event: EventOfType<'AssetHandedOver' | 'AssetReturned'>,
  of: 'HAND_OVER' | 'RETURN',
  tables: AssetTables,
): void {
  const { readingId: id, at, reading } = event.data;
  if (id !== undefined && reading !== undefined) noteReading(event, { id, of, at, reading }, tables);
  const { takenFrom, end } = tables.bookings.getOrThrow(event.data.bookingId);
  noteLength(event, takenFrom, latest(end, at), tables);
}

/** Returns a booking's new `overdueAt`. It is null if the asset was back in time and only the record was late. */
function overdueAfterReturn(overdueAt: Instant | null, returnedAt: Instant): Instant | null {
  const wasBackInTime = overdueAt === null || returnedAt <= overdueAt;
  return wasBackInTime ? null : overdueAt;
}

/** A use is billed with the units of the meter that it took. A fee has none. */
const noUnits = null;

type Charged = EventOfType<'UsageBilled' | 'BookingFeeCharged' | 'BookingFeeWaived'>;

function appendToLedger(
  event: Charged,
  kind: LedgerRow['kind'],
  minor: number,
  units: Decimal | null,
  tables: AssetTables,
): void {
  const { assetId, bookingId, enterpriseId } = event.data;
  tables.ledger.append({
    asset: assetId,
    at: event.occurredAt,
    kind,
    enterprise: enterpriseId,
    member: tables.bookings.getOrThrow(event.data.bookingId).member ? 1 : 0,
    reference: bookingId,
    minor,
    units: units?.toFixed() ?? null,
  });
}

/** Returns the difference between the meter readings of a bill, or 0 if the bill has none. */
const countUnits = (interval: BillDocument['interval'] | undefined): Decimal =>
  interval ? new Decimal(interval.to).minus(interval.from) : new Decimal(0);

/** Corrects the times of a use's hand-over and return. That also ends a dispute about the use. */
function correctTimes(event: EventOfType<'UseCorrected' | 'UseCorrectedFromLogbook'>, tables: AssetTables): void {
  const { start: handedOverAt, end: at, usedMinutes, lateMinutes } = event.data;
  updateBooking(event, tables, ({ start, end, enteredAt, overdueAt, handOver, return: returned }) => ({
    takenFrom: earliest(start, handedOverAt),
    takenUntil: earliest(end, at),
    // A use from the logbook has no booked time of its own.
    ...(enteredAt && { start: handedOverAt, end: at, takenFrom: handedOverAt, takenUntil: at }),
    dispute: null,
    overdueAt: overdueAfterReturn(overdueAt, at),
    handOver: handOver && { ...handOver, at: handedOverAt },
    return: returned && { ...returned, at, usedMinutes, lateMinutes },
  }));
  const { takenFrom, end } = tables.bookings.getOrThrow(event.data.bookingId);
  noteLength(event, takenFrom, latest(end, at), tables);
}
