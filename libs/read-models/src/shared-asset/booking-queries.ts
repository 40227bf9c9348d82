import { sortBy } from 'es-toolkit';
import { overlap, type BookingStatus } from '@jointly/domain';
import type { Period } from '@jointly/indicators';
import type { CommandId, EnterpriseId, Instant } from '@jointly/kernel';
import { sql } from 'kysely';
import { mapPage, readPage, type Page, type PageRequest } from '../paging';
import { allOf, type Reader } from '../reader';
import { parseShared } from '../documents';
import type { BookingDocument, SeriesDocument } from './booking-documents';
import type { sharedAssets } from './projection';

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

export class BookingQueries {
  constructor(private readonly reader: Reader<typeof sharedAssets>) {}

  bookingsById(ids: readonly string[]): Promise<BookingDocument[]> {
    return this.reader.byIds('bookings', ids);
  }

  /** Returns bookings in the order of their start. Those with the same start are in the order of their requests. */
  async bookings(page: PageRequest, filter: BookingFilter): Promise<Page<BookingDocument>> {
    const { asset, enterprise, statuses: status, period } = filter;
    const query = this.reader
      .from('bookings', { asset, enterprise, status })
      .select('document')
      .where(allOf([period && sql`start >= ${period.from} AND start < ${period.until}`]));
    const sorted = { by: ['start'], rows: this.reader.from('bookings').select(['start', 'since']) };
    return mapPage(await readPage(query, page, { by: 'since', sorted }), parseShared<BookingDocument>);
  }

  /** The bookings that are held for an enterprise, in the order of their start. */
  heldFor(enterprise: string): Promise<BookingDocument[]> {
    return this.reader.find('bookings', { enterprise, status: 'HELD' }, sql`ORDER BY start, since`);
  }

  /** The bookings that a command displaced, in the order of their start. */
  displacedBy(asset: string, displacedBy: CommandId): Promise<BookingDocument[]> {
    return this.reader.find('bookings', { asset, status: 'DISPLACED', displacedBy }, sql`ORDER BY start`);
  }

  /** The uses of an asset whose dispute nobody has answered. */
  disputedUses(asset: string): Promise<BookingDocument[]> {
    return this.reader.find('bookings', { isDisputed: 1, asset }, sql`LIMIT 100`);
  }

  /** An enterprise's uses that were entered from a logbook after this time. */
  usesEnteredSince(at: Instant, enterprise: EnterpriseId): Promise<BookingDocument[]> {
    return this.reader.find('bookings', { enterprise, status: 'BILLED' }, sql`AND "enteredAt" > ${at} LIMIT 100`);
  }

  /** When the earliest use began that was entered from a logbook. Null if there is none. */
  async startOfLogbooks(): Promise<Instant | null> {
    const uses = this.reader.from('bookings').where('enteredAt', '>', '');
    const [row] = await uses.select(sql<Instant | null>`min("usedFrom")`.as('start')).execute();
    return row?.start ?? null;
  }

  series(id: string): Promise<SeriesDocument | undefined> {
    return this.reader.get('series', id);
  }

  /** All bookings of a series (at most 300), in the order of their start. */
  bookingsOfSeries(series: string): Promise<BookingDocument[]> {
    return this.reader.find('bookings', { series }, sql`ORDER BY start`);
  }

  /** The waiting list of an asset, in the order in which people joined it. */
  async waitlist(asset: string): Promise<WaitlistEntry[]> {
    const status: BookingStatus = 'WAITLISTED';
    const unsorted = await this.reader.find('bookings', { asset, status });
    const waitingBookings = sortBy(unsorted, ['since']);
    return waitingBookings.map((booking, index) => ({
      booking,
      place: 1 + waitingBookings.slice(0, index).filter((earlier) => overlap(earlier, booking)).length,
    }));
  }
}
