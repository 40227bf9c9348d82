// Changes the stored documents of an asset and of its bookings.
import type { SharedAssetEvent } from '@jointly/domain';
import { parseStreamId } from '@jointly/kernel';
import { withChange, type Change, type RecordedOfType } from '@jointly/projections';
import { type FoldsInto } from '../../documents';
import type { BookingDocument } from '../booking-documents';
import type { AssetDetails } from '../file-documents';
import type { AssetTables } from '../tables';

type Type = SharedAssetEvent['type'];
export type EventOfType<T extends Type = Type> = RecordedOfType<SharedAssetEvent, T>;

/** The functions for some event types. What lists show of an asset is made by `toAsset` in asset.ts. */
export type AssetFolds = Partial<FoldsInto<AssetTables, SharedAssetEvent>>;

/** Changes the details of an asset that lists do not need. */
export const updateAssetDetails = (
  { stream }: EventOfType,
  { files }: AssetTables,
  change: Change<AssetDetails>,
): void => files.update(parseStreamId(stream).id, change);

export const updateBooking = (
  { data, recordedAt }: EventOfType & { readonly data: { readonly bookingId: string } },
  { bookings }: AssetTables,
  change: Change<BookingDocument>,
): void =>
  bookings.update(data.bookingId, (booking) => {
    const next = withChange(booking, change);
    // Some viewers see only that the time is taken. Their calendars show `movedAt` as the time of the last change.
    const isMoved = next.takenFrom !== booking.takenFrom || next.takenUntil !== booking.takenUntil;
    return { ...next, changedAt: recordedAt, movedAt: isMoved ? recordedAt : booking.movedAt };
  });
