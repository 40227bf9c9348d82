import type { Period } from '@jointly/indicators';
import { freeSlots, freeSpans, type Schedule, type Slot } from '@jointly/domain';
import type { AssociationId, Instant, PersonId } from '@jointly/kernel';
import type { AnswerCache } from '@jointly/projections';
import type { Kysely } from 'kysely';
import type { LogTime } from '../facts';
import type { Page, PageRequest } from '../paging';
import { findByIds, findMentioning, newestFirst } from '../select';
import type { BlockDocument } from './block-documents';
import { calendar, takenTime, type CalendarQuestion } from './calendar';
import type { CalendarEntry } from './calendar-documents';
import type { AssetDocument, CostDocument, LedgerRow, ReadingDocument } from './documents';
import type { AssetDetails } from './file-documents';
import { ledgerIn, periodOfAsset } from './period-of-asset';
import { sharedAssets, type SharedAssetSchema } from './projection';
import { statementOf, type AssetStatement } from './statement';

export interface AssetFilter {
  readonly clusterId?: string;
  readonly kind?: AssetDocument['kind'];
  readonly phases?: readonly AssetDocument['phase'][];
}

export interface FreeSlotSearch extends FreeSpanSearch {
  readonly minutes: number;
  readonly count: number;
}

export interface FreeSpanSearch extends Period {
  /** The current time. Times in the past or too far ahead can't be booked. */
  readonly now: Instant;
}

/** Queries on shared assets. Several callers may get the same list, so nobody may change it. */
export class SharedAssetQueries {
  constructor(
    private readonly database: Kysely<SharedAssetSchema>,
    private readonly cache: AnswerCache,
  ) {}

  /** Returns the newest first. */
  async assets(association: AssociationId, page: PageRequest, only: AssetFilter = {}): Promise<Page<AssetDocument>> {
    const { clusterId: cluster, kind, phases: phase } = only;
    const question = `assets ${association} ${JSON.stringify([page, cluster, kind, phase])}`;
    return this.cache.answer(sharedAssets.name, question, () =>
      newestFirst(this.database, 'assets', { association, cluster, kind, phase }, page),
    );
  }

  async asset(association: AssociationId, id: string): Promise<AssetDocument | undefined> {
    return (await this.assetsById(association, [id]))[0];
  }

  assetsById(association: AssociationId, ids: readonly string[]): Promise<AssetDocument[]> {
    return findByIds(this.database, 'assets', association, ids);
  }

  /** The assets of which a person is a custodian. */
  naming(association: AssociationId, person: PersonId): Promise<AssetDocument[]> {
    const question = `assets of ${association} naming ${person}`;
    return this.cache.answer(sharedAssets.name, question, () =>
      findMentioning(this.database, 'assets', association, person),
    );
  }

  /** The details of an asset that lists do not show. */
  async file(association: AssociationId, id: string): Promise<AssetDetails | undefined> {
    const [found]: AssetDetails[] = await findByIds(this.database, 'files', association, [id]);
    return found;
  }

  /** Everything that occupies an asset within the period, in the order of its start. Empty for an unknown asset. */
  async calendar(association: AssociationId, asset: string, period: Period, now: Instant): Promise<CalendarEntry[]> {
    const details = await this.file(association, asset);
    return details ? calendar(this.database, questionAbout(association, details, period, now)) : [];
  }

  /** Free times of the requested length, the earliest first. Empty for an asset that can't be booked. */
  async freeSlots(association: AssociationId, id: string, search: FreeSlotSearch): Promise<Slot[]> {
    const schedule = await this.schedule(association, id, search);
    return schedule ? freeSlots(schedule, search) : [];
  }

  /** All free time, the earliest first. */
  async freeSpans(association: AssociationId, id: string, search: FreeSpanSearch): Promise<Slot[]> {
    const schedule = await this.schedule(association, id, search);
    return schedule ? [...freeSpans(schedule, search)] : [];
  }

  /** Returns undefined for an asset that can't be booked. */
  private async schedule(
    association: AssociationId,
    id: string,
    search: FreeSpanSearch,
  ): Promise<Schedule | undefined> {
    const [asset, details] = await Promise.all([this.asset(association, id), this.file(association, id)]);
    if (!asset?.commissionedAt || !details || asset.phase === 'RETIRED' || asset.maintenancePlan?.due) return undefined;
    const { rules, timeZone, downtime } = asset;
    const takenTimes = await takenTime(this.database, questionAbout(association, details, search, search.now));
    return { rules, timeZone, calendar: takenTimes, ...(downtime && { downtime }) };
  }

  /** The statement for a period, up to the association's last event; undefined for an unknown asset. */
  async statement(
    association: AssociationId,
    id: string,
    period: Period,
    last: LogTime,
  ): Promise<AssetStatement | undefined> {
    const [asset, details] = await Promise.all([this.asset(association, id), this.file(association, id)]);
    if (!asset || !details) return undefined;
    // The asset may have events that are newer than the last one that the caller knows.
    const { sequence, asOf } = asset.sequence > last.sequence ? asset : last;
    const during = await periodOfAsset(this.database, questionAbout(association, details, period, asOf));
    return statementOf(asset, details, during, { sequence, asOf });
  }

  /** Income from use and costs of the asset within a period, in the order of time. */
  ledger(association: AssociationId, asset: string, period: Period): Promise<(LedgerRow & { sequence: number })[]> {
    return ledgerIn(this.database, association, asset, period);
  }

  /** Downtimes, maintenance or joint runs, the latest recorded first. */
  blocks<Of extends BlockDocument['of']>(
    association: AssociationId,
    asset: string,
    of: Of,
    page: PageRequest,
  ): Promise<Page<Extract<BlockDocument, { of: Of }>>> {
    return newestFirst(this.database, 'blocks', { association, asset, of }, page);
  }

  /** Meter readings, the latest recorded first. */
  readings(association: AssociationId, asset: string, page: PageRequest): Promise<Page<ReadingDocument>> {
    return newestFirst(this.database, 'readings', { association, asset }, page);
  }

  /** Returns the readings with these ids, without those that do not exist. */
  readingsById(association: AssociationId, ids: readonly string[]): Promise<ReadingDocument[]> {
    return findByIds(this.database, 'readings', association, ids);
  }

  /** Returns the latest recorded first. */
  costs(association: AssociationId, asset: string, page: PageRequest): Promise<Page<CostDocument>> {
    return newestFirst(this.database, 'costs', { association, asset }, page);
  }
}

const questionAbout = (
  association: AssociationId,
  { id, longestBooking }: AssetDetails,
  period: Period,
  now: Instant,
): CalendarQuestion => ({ association, asset: id, period, longestBooking, now });
