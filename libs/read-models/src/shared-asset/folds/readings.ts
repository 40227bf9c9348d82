// Keeps the readings of an asset's meter up to date.
import { sealedAt } from '@jointly/kernel';
import type { ReadingDocument } from '../documents';
import type { AssetTables } from '../tables';
import type { EventOfType } from './update';

type ReadingEvent = EventOfType<
  'AssetCommissioned' | 'AssetHandedOver' | 'AssetReturned' | 'MeterRead' | 'UseEntered' | 'UseConfirmed'
>;

/** Adds a reading. Its field `of` is the occasion, such as a return. */
export function noteReading(
  { data, sequence }: ReadingEvent,
  reading: Pick<ReadingDocument, 'id' | 'of' | 'at' | 'reading'>,
  { readings }: AssetTables,
): void {
  const { assetId } = data;
  const bookingId = 'bookingId' in data ? data.bookingId : null;
  const document = { ...reading, assetId, bookingId, corrections: [], since: sequence };
  readings.put(reading.id, document);
}

/** Keeps the wrong reading on record, and shows the right one at the hand-over or return. */
export function correctReading(event: EventOfType<'MeterReadingCorrected'>, tables: AssetTables): void {
  const { data } = event;
  const { was, correctedBy: correctedById, reading } = data;
  const correction = { was, correctedById, correctedAt: event.occurredAt, reason: sealedAt(data.reason, event) };
  const storedReading = tables.readings.getOrThrow(data.readingId);
  tables.readings.update(data.readingId, { reading, corrections: [...storedReading.corrections, correction] });
  if (storedReading.bookingId !== null)
    tables.bookings.update(storedReading.bookingId, (booking) => ({
      handOver: booking.handOver && withReading(booking.handOver, data.readingId, reading),
      return: booking.return && withReading(booking.return, data.readingId, reading),
    }));
}

/** Corrects the reading of a hand-over or a return, if it is the one with this id. */
const withReading = <Occasion extends { readonly readingId?: string; readonly reading?: string }>(
  handOverOrReturn: Occasion,
  readingId: string,
  reading: string,
): Occasion => (handOverOrReturn.readingId === readingId ? { ...handOverOrReturn, reading } : handOverOrReturn);
