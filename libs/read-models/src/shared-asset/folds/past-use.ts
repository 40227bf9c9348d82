// Keeps uses up to date that are entered from a logbook, disputed or withdrawn.
import { ifSet, millisecondsBetween, sealedAt } from '@jointly/kernel';
import { dataWithSealPlaces } from '../../documents';
import type { BookingDocument } from '../booking-documents';
import type { AssetTables } from '../tables';
import { asEnded, noteLength, notUsedYet } from './booking';
import { noteReading } from './readings';
import { updateBooking, type AssetFolds, type EventOfType } from './update';

export const pastUseFolds = {
  UseEntered: (event, tables) => {
    const { bookingId, start, end } = event.data;
    tables.bookings.put(bookingId, toBooking(event));
    noteLength(event, start, end, tables);
    noteReadings(event, tables);
  },
  UseConfirmed: (event, tables) => {
    const { readings } = event.data;
    updateBooking(event, tables, ({ handOver, return: returned }) => ({
      isConfirmedByLogbook: true,
      handOver: handOver && { ...handOver, ...toReadingFields(readings?.first) },
      return: returned && { ...returned, ...toReadingFields(readings?.last) },
    }));
    noteReadings(event, tables);
  },
  UseWithdrawn: (event, tables) => {
    const { bookingId, reason = null } = dataWithSealPlaces(event);
    const { handOver, return: returned } = tables.bookings.getOrThrow(bookingId);
    for (const id of [handOver?.readingId, returned?.readingId])
      if (id) tables.readings.update(id, { isWithdrawn: true });
    const clearedUseFields = { handOver: null, return: null, overdueAt: null, bill: null, dispute: null };
    updateBooking(event, tables, {
      ...asEnded(event, 'RELEASED', { reason }),
      ...clearedUseFields,
      withdrawnAt: event.recordedAt,
    });
  },
  UseDisputed: (event, tables) => {
    const { reason = null } = dataWithSealPlaces(event);
    updateBooking(event, tables, { dispute: { at: event.recordedAt, reason, upheldAt: null, answer: null } });
  },
  UseUpheld: (event, tables) => {
    const answerFields = { upheldAt: event.recordedAt, answer: sealedAt(event.data.reason, event) };
    updateBooking(event, tables, ({ dispute }) => ({ dispute: dispute && { ...dispute, ...answerFields } }));
  },
} satisfies AssetFolds;

interface MeterReading {
  readonly readingId: string;
  readonly value: string;
}

const toReadingFields = (reading?: MeterReading) => ifSet({ readingId: reading?.readingId, reading: reading?.value });

function noteReadings(event: EventOfType<'UseEntered' | 'UseConfirmed'>, tables: AssetTables): void {
  const { start, end, readings } = event.data;
  if (!readings) return;
  const { first, last } = readings;
  noteReading(event, { id: first.readingId, of: 'HAND_OVER', at: start, reading: first.value }, tables);
  noteReading(event, { id: last.readingId, of: 'RETURN', at: end, reading: last.value }, tables);
}

/** Makes the booking for a use from the logbook. Nobody booked this use, so the booking starts out as returned. */
function toBooking({ data, recordedAt, sequence: since, metadata }: EventOfType<'UseEntered'>): BookingDocument {
  const { bookingId: id, assetId, enterpriseId, member, start, end, readings, isInvoicedMonthly, pieces } = data;
  const toExchangeFields = (meterReading?: MeterReading) =>
    ({
      ...toReadingFields(meterReading),
      condition: 'GOOD',
      recordedById: metadata.actor,
    }) as const;
  const usedMinutes = Math.floor(millisecondsBetween(start, end) / 60_000);
  const times = { start, end, takenFrom: start, takenUntil: end, cutOffAt: start, noShowAt: start };
  const entry = { enteredAt: recordedAt, requestedAt: recordedAt, changedAt: recordedAt, movedAt: recordedAt, since };
  return {
    ...notUsedYet,
    ...ifSet({ isInvoicedMonthly, pieces }),
    ...times,
    ...entry,
    id,
    assetId,
    enterpriseId,
    member,
    status: 'RETURNED',
    cutOffPassed: true,
    expiresAt: null,
    expectedCharge: null,
    handOver: { ...toExchangeFields(readings?.first), at: start },
    return: { ...toExchangeFields(readings?.last), at: end, usedMinutes, lateMinutes: 0, reviewEndsAt: recordedAt },
  };
}
