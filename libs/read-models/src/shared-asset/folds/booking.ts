// Keeps bookings up to date until the asset is handed over.
import { earliest, millisecondsBetween, sealedAt, type Instant, type SealedAt } from '@jointly/kernel';
import { omit } from 'es-toolkit';
import { changeFolds, dataWithSealPlaces, withSealPlaces } from '../../documents';
import type { BookingDocument, BookingEnding } from '../booking-documents';
import type { AssetTables } from '../tables';
import { updateBooking, updateAssetDetails, type AssetFolds, type EventOfType } from './update';

const asHeld = ({ data }: EventOfType<'BookingHeld' | 'BookingPromoted'>, { end }: BookingDocument) =>
  ({ status: 'HELD', takenUntil: end, expiresAt: data.expiresAt }) as const;

const findCause = ({ metadata: { actor, commandId } }: EventOfType) => ({ actor, commandId: commandId ?? null });

export const bookingFolds = {
  BookingRequested: (event, tables) => {
    const expiresAt = event.data.decideBy ?? null;
    addBooking(event, { status: 'REQUESTED', takenUntil: event.data.end, expiresAt }, tables);
  },
  WaitlistJoined: (event, tables) =>
    addBooking(event, { status: 'WAITLISTED', takenUntil: null, expiresAt: null }, tables),
  BookingReleased: (event, tables) => {
    const ending = { late: event.data.late, reason: findReleaseReason(event, tables) };
    updateBooking(event, tables, { ...asEnded(event, 'RELEASED', ending), releasedIn: findCause(event) });
  },
  BookingExtended: (event, tables) => {
    const { bookingId, end, expectedCharge, joins } = event.data;
    // `joins` names the enterprise's next booking, if the use went on into it. That booking ends.
    if (joins) {
      const eventOfJoinedBooking = { ...event, data: { ...event.data, bookingId: joins } };
      updateBooking(eventOfJoinedBooking, tables, asEnded(event, 'RELEASED'));
    }
    updateBooking(event, tables, { end, takenUntil: end, expectedCharge });
    noteLength(event, tables.bookings.getOrThrow(bookingId).takenFrom, end, tables);
  },
  RecurringBookingRequested: ({ data }, { series }) => {
    const { seriesId: id, ...requested } = data;
    series.put(id, { id, ...requested, releasedBecause: null });
  },
  SeriesReleased: (event, { series }) => {
    const { seriesId, reason: releasedBecause = null } = dataWithSealPlaces(event);
    series.update(seriesId, { releasedBecause });
  },
  ...changeFolds(updateBooking)({
    BookingHeld: asHeld,
    BookingPromoted: asHeld,
    BookingConfirmed: ({ data }) => ({ status: 'CONFIRMED', expiresAt: null, confirmedBy: data.by }),
    BookingDeclined: (event) => {
      const reason = sealedAt(event.data.reason, event);
      return asEnded(event, 'DECLINED', { reason });
    },
    BookingLapsed: (event) => asEnded(event, 'LAPSED', { cause: event.data.cause }),
    ReleaseCutOffPassed: () => ({ cutOffPassed: true }),
    BookingMissed: (event, { end, noShowAt }) => ({
      ...asEnded(event, 'NO_SHOW'),
      withdrawnAt: null,
      // The asset was reserved until the booking counted as missed.
      takenUntil: earliest(end, noShowAt),
    }),
    BookingExcused: (event) => {
      const excused = { at: event.occurredAt, reason: sealedAt(event.data.reason, event) };
      return { excused };
    },
    BookingDisplaced: (event) => {
      const displacement = omit(event.data, ['assetId', 'bookingId', 'enterpriseId']);
      // The answer to a command lists the bookings that it displaced.
      const displacedBy = event.metadata.commandId ?? null;
      return { ...asEnded(event, 'DISPLACED'), displacement, displacedBy };
    },
    WaitlistLeft: (event) => {
      const { cause, reason = null } = dataWithSealPlaces(event);
      return asEnded(event, statusAfterWaiting[cause], { cause, reason });
    },
  }),
} satisfies AssetFolds;

/** Returns the reason for a release. A booking that was released with its whole series has the reason of the series. */
function findReleaseReason(event: EventOfType<'BookingReleased'>, { series }: AssetTables): SealedAt | null {
  const { seriesId, reason = null } = dataWithSealPlaces(event);
  return seriesId === undefined ? reason : series.getOrThrow(seriesId).releasedBecause;
}

/** The status of a booking that leaves the waiting list, by the cause. */
const statusAfterWaiting = {
  LEFT: 'RELEASED',
  TIME_CAME: 'LAPSED',
  RETIREMENT: 'DISPLACED',
} as const;

type NewBooking = EventOfType<'BookingRequested' | 'WaitlistJoined'>;

function addBooking(
  event: NewBooking,
  entry: Pick<BookingDocument, 'status' | 'takenUntil' | 'expiresAt'>,
  tables: AssetTables,
): void {
  const { data, occurredAt: requestedAt, recordedAt: changedAt, sequence: since } = event;
  const { bookingId: id, consent: _, ...requested } = data;
  const requestFields = {
    ...withSealPlaces(requested, event),
    takenFrom: data.start,
    requestedAt,
    requestedIn: findCause(event),
    changedAt,
    movedAt: changedAt,
    since,
  };
  tables.bookings.put(id, { id, ...requestFields, ...notUsedYet, ...entry });
  noteLength(event, data.start, data.end, tables);
}

/** The fields of a booking that has only been requested. */
export const notUsedYet = {
  of: 'BOOKING',
  cutOffPassed: false,
  confirmedBy: null,
  displacement: null,
  displacedBy: null,
  ending: null,
  excused: null,
  enteredAt: null,
  withdrawnAt: null,
  dispute: null,
  handOver: null,
  overdueAt: null,
  return: null,
  bill: null,
  fee: null,
} as const;

/**
 * Stores a booking's length if it is the asset's longest so far. A search for the bookings in a period has to begin
 * that much earlier. The asset's details are written only if the length grew, since they are larger than a booking.
 */
export function noteLength(
  event:
    | NewBooking
    | EventOfType<
        | 'AssetHandedOver'
        | 'AssetReturned'
        | 'UseCorrected'
        | 'UseCorrectedFromLogbook'
        | 'UseEntered'
        | 'BookingExtended'
      >,
  from: Instant,
  until: Instant,
  tables: AssetTables,
): void {
  const length = millisecondsBetween(from, until);
  if (length > tables.files.getOrThrow(event.data.assetId).longestBooking)
    updateAssetDetails(event, tables, { longestBooking: length });
}

/** Returns the changes for a booking that ends without a use. It stops occupying the asset. */
export const asEnded = (
  { occurredAt }: EventOfType,
  status: BookingDocument['status'],
  ending: Partial<BookingEnding> = {},
): Partial<BookingDocument> => ({
  status,
  takenUntil: null,
  expiresAt: null,
  ending: { at: occurredAt, late: false, cause: null, reason: null, ...ending },
});
