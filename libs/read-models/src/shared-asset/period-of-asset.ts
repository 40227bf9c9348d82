// Reads the data from which an asset's statement for a period is computed.
import type { Period, PeriodOfPieces } from '@jointly/indicators';
import type { BookingStatus } from '@jointly/domain';
import type { Instant } from '@jointly/kernel';
import { parseDocument } from '../documents';
import type { Reader } from '../reader';
import type { BlockDocument } from './block-documents';
import { selectBlocks, bookingsAround, occupiedSlot, type CalendarQuestion } from './calendar';
import type { LedgerRow } from './documents';
import type { sharedAssets } from './projection';

/** The times of a booking without its other fields. */
export interface BookedTime {
  readonly status: BookingStatus;
  readonly member: boolean;
  readonly start: Instant;
  /** False for a use that was entered from the logbook. */
  readonly wasBooked: boolean;
  /** The time in which it occupied the asset. */
  readonly taken: PeriodOfPieces | undefined;
  /** From hand-over to return, or until now if the asset is not back. */
  readonly used: PeriodOfPieces | undefined;
}

/** All data about the period. */
export interface PeriodOfAsset {
  readonly period: Period;
  readonly bookings: readonly BookedTime[];
  readonly maintenance: readonly Period[];
  readonly downtime: readonly Period[];
  /** Joint runs, including planned ones. */
  readonly runs: readonly (Period & { readonly completed: boolean })[];
  readonly ledger: readonly LedgerRow[];
}

export async function periodOfAsset(
  reader: Reader<typeof sharedAssets>,
  question: CalendarQuestion,
): Promise<PeriodOfAsset> {
  const [bookings, blocks, ledger] = await Promise.all([
    bookedTimes(reader, question),
    selectBlocks(reader, question).select('document').execute(),
    readLedger(reader, question.asset, question.period),
  ]);
  const takenTimes = blocks.map(parseDocument<BlockDocument>).map((block) => {
    const { start, end } = occupiedSlot(block, question.now);
    return { from: start, until: end, of: block.of, completed: block.of === 'RUN' && block.status === 'COMPLETED' };
  });
  const timesOfKind = (kind: BlockDocument['of']) => takenTimes.filter((block) => block.of === kind);
  const blockedTimes = {
    maintenance: timesOfKind('MAINTENANCE'),
    downtime: timesOfKind('DOWNTIME'),
    runs: timesOfKind('RUN'),
  };
  return { period: question.period, bookings, ...blockedTimes, ledger };
}

const bookingColumns = [
  'status',
  'member',
  'pieces',
  'start',
  'takenFrom',
  'takenUntil',
  'usedFrom',
  'usedUntil',
  'enteredAt',
] as const;

/** Reads these columns and not whole documents, since a year may have thousands of bookings. */
async function bookedTimes(reader: Reader<typeof sharedAssets>, question: CalendarQuestion): Promise<BookedTime[]> {
  const [notInUse, inUse] = await Promise.all([
    bookingsAround(reader, question).where('status', '!=', 'IN_USE').select(bookingColumns).execute(),
    bookingsInUse(reader, question).select(bookingColumns).execute(),
  ]);
  return [...notInUse, ...inUse].map((row) => ({
    status: row.status as BookingStatus,
    member: row.member === 1,
    start: row.start as Instant,
    wasBooked: row.enteredAt === null,
    taken: toPeriod(row.takenFrom, row.takenUntil, row.pieces),
    used: toPeriod(row.usedFrom, row.status === 'IN_USE' ? question.now : row.usedUntil, row.pieces),
  }));
}

/**
 * Selects the bookings that are in use. It has no earliest start, since an asset may stay out long after its booking.
 */
const bookingsInUse = (reader: Reader<typeof sharedAssets>, { asset, period }: CalendarQuestion) =>
  reader.from('bookings', { asset, status: 'IN_USE' }).where('start', '<', period.until);

const toPeriod = (from: unknown, until: unknown, pieces: unknown): PeriodOfPieces | undefined =>
  typeof from === 'string' && typeof until === 'string'
    ? { from: from as Instant, until: until as Instant, ...(typeof pieces === 'number' && { pieces }) }
    : undefined;

/** Returns entries in the order of time. */
export async function readLedger(
  reader: Reader<typeof sharedAssets>,
  asset: string,
  { from, until }: Period,
): Promise<(LedgerRow & { readonly sequence: number })[]> {
  return reader
    .from('ledger', { asset })
    .selectAll()
    .where('at', '>=', from)
    .where('at', '<', until)
    .orderBy('at')
    .orderBy('sequence')
    .execute();
}
