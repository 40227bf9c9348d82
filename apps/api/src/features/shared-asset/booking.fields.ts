import { flatMapAsync, mapAsync } from 'es-toolkit';
import type { CommandId, EnterpriseId, Instant } from '@jointly/kernel';
import {
  assetShape,
  bookingShape,
  directory,
  sharedAssets,
  waitlistPlaceShape,
  type BookingDocument,
  type SeriesDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { Identified } from '../../core/entities/entity-registry';
import { filterAsync } from '../../core/queries/filter-async';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest, mergePages } from '../../core/lists/paging';
import { defineQuery } from '../../core/queries/query';
import { visibleParts } from '../../core/rights/visibility';
import type { Viewer } from '../../core/rights/viewer';
import { BookingsArgs } from './asset.args';
import { assetVisibility } from './asset.fields';
import { managesAsset } from './visibility';

const waitsFor = [sharedAssets, directory];

/** The bookings with these ids that the viewer may see. */
export async function bookingsShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  const bookings = await models.bookings.bookingsById(ids);
  return filterAsync(bookings, (booking) => maySee(viewer, booking, models));
}

interface Series extends SeriesDocument {
  readonly bookings: readonly BookingDocument[];
}

/** The series with these ids that the viewer may see. */
export const seriesShownTo = (viewer: Viewer, ids: readonly string[], models: ReadModels): Promise<Series[]> =>
  flatMapAsync(ids, async (id) => {
    const series = await models.bookings.series(id);
    if (!series || !(await maySee(viewer, series, models))) return [];
    return [{ ...series, bookings: await models.bookings.bookingsOfSeries(id) }];
  });

const Bookings = connectionType(bookingShape);

/**
 * All bookings for people who manage the asset or keep the accounts. Others see those of their own enterprises. Sorted
 * by start.
 */
export const assetBookings = defineField(assetShape, 'bookings', {
  description:
    'The bookings, in the order of their time. People who keep the asset or the books see all, others those of the enterprises that they act for.',
  type: Bookings,
  args: BookingsArgs,
  waitsFor,
  async answer(viewer, { id, ...args }, models): Promise<Connection<BookingDocument>> {
    const { all: seesEveryBooking, own } = await assetVisibility(viewer, id, models);
    const filters = seesEveryBooking ? [{ asset: id }] : own.map((enterprise) => ({ asset: id, enterprise }));
    return readBookingPage(args, filters, models);
  },
});

/** The bookings of the viewer's enterprises for all assets, sorted by start. */
export const myBookings = defineField('Query', 'myBookings', {
  description: 'The bookings of the enterprises that the viewer acts for, in the order of their time.',
  type: Bookings,
  args: BookingsArgs,
  waitsFor,
  async answer(viewer, args, models): Promise<Connection<BookingDocument>> {
    const own = await viewer.ownEnterprises();
    const filters = own.map((enterprise) => ({ enterprise }));
    return readBookingPage(args, filters, models);
  },
});

/**
 * The whole waiting list for people who manage the asset or keep the accounts. Others see only their own bookings. The
 * `place` of a booking counts only those that wait for the same time.
 */
export const assetWaitlist = defineField(assetShape, 'waitlist', {
  description:
    'The waitlist, in the order in which enterprises joined. Only people who keep the asset or the books see the places of others.',
  type: [waitlistPlaceShape],
  waitsFor,
  async answer(viewer, { id }, models) {
    const { all: seesEveryBooking, own } = await assetVisibility(viewer, id, models);
    return (await models.bookings.waitlist(id)).filter(
      ({ booking }) => seesEveryBooking || own.includes(booking.enterpriseId),
    );
  },
});

export const disputedUses = defineField(assetShape, 'disputedUses', {
  description:
    'Up to 100 uses whose dispute nobody has answered. Only people who keep the asset or the books see those of others.',
  type: [bookingShape],
  waitsFor,
  answer: async (viewer, { id }, models): Promise<BookingDocument[]> =>
    visibleParts(await models.bookings.disputedUses(id), await assetVisibility(viewer, id, models)),
});

/** The bookings that a command displaced and that the viewer may see. */
export const displacedBookings = defineQuery({
  waitsFor,
  async answer(
    viewer,
    { id, command }: Identified & { readonly command: CommandId },
    models,
  ): Promise<BookingDocument[]> {
    const visibility = await assetVisibility(viewer, id, models);
    const displaced = await models.bookings.displacedBy(id, command);
    return visibleParts(displaced, visibility);
  },
});

interface BookingFilter {
  readonly asset?: string;
  readonly enterprise?: EnterpriseId;
}

const allTime = { from: '0000-01-01T00:00:00.000Z' as Instant, until: '9999-12-31T23:59:59.999Z' as Instant };

/**
 * Reads one page of the bookings that match any of the filters. A page is read for each filter, from the same cursor
 * and in the same order, and these pages are merged.
 */
async function readBookingPage(
  { start, end, statuses, ...pageArgs }: BookingsArgs,
  filters: readonly BookingFilter[],
  models: ReadModels,
): Promise<Connection<BookingDocument>> {
  const commonFilter = {
    period: { from: start ?? allTime.from, until: end ?? allTime.until },
    ...(statuses?.length && { statuses }),
  };
  const pages = await mapAsync(filters, (filter) =>
    models.bookings.bookings(pageRequest(pageArgs), { ...filter, ...commonFilter }),
  );
  return pageToConnection(mergePages(pages, pageArgs, byTime));
}

/** Sorts by start, and bookings with the same start in the order in which they were made. */
function byTime(left: BookingDocument, right: BookingDocument): number {
  if (left.start === right.start) return left.since - right.since;
  return left.start < right.start ? -1 : 1;
}

type OfEnterprise = Pick<BookingDocument, 'assetId' | 'enterpriseId'>;

async function maySee(viewer: Viewer, { assetId, enterpriseId }: OfEnterprise, models: ReadModels): Promise<boolean> {
  if (await viewer.sees(enterpriseId)) return true;
  const asset = await models.sharedAssets.asset(assetId);
  return asset !== undefined && managesAsset(viewer, asset);
}
