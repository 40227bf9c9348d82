import { sql } from 'kysely';
import type { Period } from '@jointly/indicators';
import {
  freeSlots,
  freeSpans,
  listFreePieces,
  type Pieces,
  type Schedule,
  type Slot,
  periodEnd,
  withBlock,
  withPauses,
} from '@jointly/domain';
import { latest, ifSet, type Instant, type PersonId } from '@jointly/kernel';
import type { LogTime } from '../facts';
import type { Page, PageRequest } from '../paging';
import type { Reader } from '../reader';
import type { BlockDocument, RunDocument } from './block-documents';
import { calendar, takenTime, type CalendarQuestion } from './calendar';
import type { CalendarEntry } from './calendar-documents';
import type { AssetDocument, CostDocument, LedgerRow, ReadingDocument } from './documents';
import type { AssetDetails } from './file-documents';
import { readLedger, periodOfAsset } from './period-of-asset';
import type { sharedAssets } from './projection';
import { buildStatement, type AssetStatement } from './statement';

export interface AssetFilter {
  readonly clusterId?: string;
  readonly kind?: AssetDocument['kind'];
  readonly phases?: readonly AssetDocument['phase'][];
}

export interface FreeSlotSearch extends FreeSpanSearch {
  readonly minutes: number;
  readonly count: number;
}

export interface FreeSpanSearch extends Period, Pieces {
  /** The current time. Times in the past or too far ahead can't be booked. */
  readonly now: Instant;
}

export class SharedAssetQueries {
  constructor(private readonly reader: Reader<typeof sharedAssets>) {}

  /** Returns the newest first. */
  assets(page: PageRequest, filter: AssetFilter = {}): Promise<Page<AssetDocument>> {
    const { clusterId: cluster, kind, phases: phase } = filter;
    return this.reader.cached(['assets', page, cluster, kind, phase], () =>
      this.reader.newestFirst('assets', page, { cluster, kind, phase }),
    );
  }

  asset(id: string): Promise<AssetDocument | undefined> {
    return this.reader.get('assets', id);
  }

  assetsById(ids: readonly string[]): Promise<AssetDocument[]> {
    return this.reader.byIds('assets', ids);
  }

  /** The assets of which a person is a custodian. */
  naming(person: PersonId): Promise<AssetDocument[]> {
    return this.reader.cached(['naming', person], () => this.reader.mentioning('assets', person));
  }

  /** The details of an asset that lists do not show. */
  file(id: string): Promise<AssetDetails | undefined> {
    return this.reader.get('files', id);
  }

  /** Everything that occupies an asset within the period, in the order of its start. Empty for an unknown asset. */
  async calendar(asset: string, period: Period, now: Instant): Promise<CalendarEntry[]> {
    const details = await this.file(asset);
    return details ? calendar(this.reader, questionAbout(details, period, now)) : [];
  }

  /** Free times of the requested length, the earliest first. Empty for an asset that can't be booked. */
  async freeSlots(id: string, search: FreeSlotSearch): Promise<Slot[]> {
    const schedule = await this.schedule(id, search);
    return schedule ? freeSlots(schedule, search) : [];
  }

  /** All free time, the earliest first. */
  async freeSpans(id: string, search: FreeSpanSearch): Promise<Slot[]> {
    const schedule = await this.schedule(id, search);
    return schedule ? [...freeSpans(schedule, search)] : [];
  }

  /** All free time with the number of free pieces, the earliest first. */
  async freePieces(id: string, search: FreeSpanSearch): Promise<ReturnType<typeof listFreePieces>> {
    const schedule = await this.schedule(id, search);
    return schedule ? listFreePieces(schedule, search) : [];
  }

  /**
   * Collects what a search for free time needs: the rules and the occupied times. Returns undefined for an asset that
   * can't be booked, because it is unknown, not in service, or due for maintenance.
   */
  private async schedule(id: string, search: FreeSpanSearch): Promise<Schedule | undefined> {
    const [asset, details] = await Promise.all([this.asset(id), this.file(id)]);
    if (!asset || !details) return undefined;
    const isInService = Boolean(asset.commissionedAt) && asset.phase !== 'RETIRED';
    if (!isInService || asset.maintenancePlan?.due) return undefined;
    const { rules, timeZone, downtime, dueBackAt } = asset;
    const { now } = search;
    const { start: from, end: until } = withPauses({ start: search.from, end: search.until }, rules);
    const takenTimes = await takenTime(this.reader, questionAbout(details, { from, until }, now));
    // Overdue pieces are not offered for the rest of the day.
    const uses =
      dueBackAt && dueBackAt < now ? await this.reader.find('bookings', { asset: id, status: 'IN_USE' }) : [];
    const overdueBlocks = uses
      .filter(({ end }) => end < now)
      .map(
        ({ pieces = 1 }) => ({ id, of: 'BOOKING', start: now, end: periodEnd('DAY', now, timeZone), pieces }) as const,
      );
    return { rules, timeZone, calendar: overdueBlocks.reduce(withBlock, takenTimes), ...ifSet({ downtime }) };
  }

  /**
   * The statement for a period, up to the association's last event; undefined for an unknown asset.
   * @param now the time until which a use or a downtime that has not ended counts
   */
  async statement(
    id: string,
    period: Period,
    lastKnown: LogTime,
    now = lastKnown.asOf,
  ): Promise<AssetStatement | undefined> {
    const [asset, details] = await Promise.all([this.asset(id), this.file(id)]);
    if (!asset || !details) return undefined;
    // The asset may have events that are newer than the last one that the caller knows.
    const { sequence, asOf } = asset.sequence > lastKnown.sequence ? asset : lastKnown;
    const periodData = await periodOfAsset(this.reader, questionAbout(details, period, latest(asOf, now)));
    return buildStatement(asset, details, periodData, { sequence, asOf });
  }

  /** Income from use and costs of the asset within a period, in the order of time. */
  ledger(asset: string, period: Period): Promise<(LedgerRow & { sequence: number })[]> {
    return readLedger(this.reader, asset, period);
  }

  /** Downtimes, maintenance or joint runs, the latest recorded first. */
  blocks<Of extends BlockDocument['of']>(
    asset: string,
    of: Of,
    page: PageRequest,
  ): Promise<Page<Extract<BlockDocument, { of: Of }>>> {
    return this.reader.newestFirst('blocks', page, { asset, of }) as Promise<Page<Extract<BlockDocument, { of: Of }>>>;
  }

  /** The joint runs of all assets that were moved after this time and are still to take place. */
  async runsMovedSince(at: Instant): Promise<RunDocument[]> {
    const read = () => this.reader.find('blocks', { of: 'RUN' }, sql`AND document ->> 'movedAt' NOTNULL`);
    const runs = (await this.reader.cached(['movedRuns'], read)) as RunDocument[];
    return runs.filter(({ status, movedAt = at }) => movedAt > at && (status === 'JOINING' || status === 'READY'));
  }

  /** The joint runs of all assets that took place and have no cost that counts. */
  runsWithoutCost(): Promise<RunDocument[]> {
    const lacksCost = sql`AND document ->> 'status' = 'COMPLETED' AND document ->> 'cost' ISNULL`;
    const read = () => this.reader.find('blocks', { of: 'RUN' }, lacksCost);
    return this.reader.cached(['runsWithoutCost'], read) as Promise<RunDocument[]>;
  }

  /** Meter readings, the latest recorded first. */
  readings(asset: string, page: PageRequest): Promise<Page<ReadingDocument>> {
    return this.reader.newestFirst('readings', page, { asset });
  }

  /** Returns the readings with these ids, without those that do not exist. */
  readingsById(ids: readonly string[]): Promise<ReadingDocument[]> {
    return this.reader.byIds('readings', ids);
  }

  /** Returns the latest recorded first. */
  costs(asset: string, page: PageRequest): Promise<Page<CostDocument>> {
    return this.reader.newestFirst('costs', page, { asset });
  }
}

/** Makes the arguments with which an asset's calendar is read for a period. */
const questionAbout = ({ id, longestBooking }: AssetDetails, period: Period, now: Instant): CalendarQuestion => ({
  asset: id,
  period,
  longestBooking,
  now,
});
