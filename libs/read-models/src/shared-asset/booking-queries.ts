import { overlap, type BookingStatus } from '@jointly/domain';
import type { Period } from '@jointly/indicators';
import type { AssociationId, CommandId, EnterpriseId } from '@jointly/kernel';
import { sql, type Kysely } from 'kysely';
import { pageOf, type Page, type PageRequest } from '../paging';
import { findByIds, findDocuments, columnsMatch } from '../select';
import type { BookingDocument, SeriesDocument } from './booking-documents';
import type { SharedAssetSchema } from './projection';

export interface BookingFilter {
  readonly asset?: string;
  readonly enterprise?: EnterpriseId;
  readonly statuses?: readonly BookingStatus[];
  /** The bookings that start within this period. */
  readonly period?: Period;
}

/** A place on a waiting list; 1 is the next. */
export interface WaitlistEntry {
  readonly booking: BookingDocument;
  /** The place among those who wait for a time that overlaps this one. */
  readonly place: number;
}

/** Queries on bookings. */
export class BookingQueries {
  constructor(private readonly database: Kysely<SharedAssetSchema>) {}

  bookingsById(association: AssociationId, ids: readonly string[]): Promise<BookingDocument[]> {
    return findByIds(this.database, 'bookings', association, ids);
  }

  /** Returns bookings in the order of their start. Those with the same start are in the order of their requests. */
  async bookings(
    association: AssociationId,
    { first, after, backward = false }: PageRequest,
    only: BookingFilter,
  ): Promise<Page<BookingDocument>> {
    const { asset, enterprise, statuses: status, period } = only;
    let which = columnsMatch({ association, asset, enterprise, status });
    if (period !== undefined) which = sql`${which} AND start >= ${period.from} AND start < ${period.until}`;
    if (after !== undefined) which = sql`${which} AND ${isAfter(association, after, backward)}`;
    const order = backward ? sql`start DESC, since DESC` : sql`start, since`;
    const page = sql`${which} ORDER BY ${order} LIMIT ${first + 1}`;
    return pageOf(await findDocuments<SharedAssetSchema, BookingDocument>(this.database, 'bookings', page), first);
  }

  /** The bookings that a command displaced, in the order of their start. */
  displacedBy(association: AssociationId, asset: string, displacedBy: CommandId): Promise<BookingDocument[]> {
    const which = columnsMatch({ association, asset, status: 'DISPLACED', displacedBy });
    return findDocuments(this.database, 'bookings', sql`${which} ORDER BY start`);
  }

  async series(association: AssociationId, id: string): Promise<SeriesDocument | undefined> {
    const [found]: SeriesDocument[] = await findByIds(this.database, 'series', association, [id]);
    return found;
  }

  /** All bookings of a series (at most 300), in the order of their start. */
  bookingsOfSeries(association: AssociationId, series: string): Promise<BookingDocument[]> {
    return findDocuments(this.database, 'bookings', sql`${columnsMatch({ association, series })} ORDER BY start`);
  }

  /** The waiting list of an asset, in the order in which people joined it. */
  async waitlist(association: AssociationId, asset: string): Promise<WaitlistEntry[]> {
    const status: BookingStatus = 'WAITLISTED';
    const found: BookingDocument[] = await findDocuments(
      this.database,
      'bookings',
      columnsMatch({ association, asset, status }),
    );
    const waitingBookings = found.sort((a, b) => a.since - b.since);
    return waitingBookings.map((booking, index) => ({
      booking,
      place: 1 + waitingBookings.slice(0, index).filter((earlier) => overlap(earlier, booking)).length,
    }));
  }
}

/**
 * `since` identifies the last booking that the reader already has. Bookings are ordered by start, so the start of that
 * booking is looked up.
 */
const isAfter = (association: AssociationId, since: number, backward: boolean) =>
  sql<boolean>`(start, since) ${backward ? sql`<` : sql`>`} (SELECT start, since FROM bookings WHERE association = ${association} AND since = ${since})`;
