// A "search" looks through an association for tasks and news of which its people have not been told. It runs after new
// events, and at the time that the previous search set in `next`. Each channel has a schedule of its own.
import type { Position } from '@jointly/event-store';
import type { Installation, ReadModels } from '@jointly/installation';
import { orThrow, type AssociationId, type Instant } from '@jointly/kernel';
import type { AssociationDocument } from '@jointly/read-models';
import { skipIfStopped } from '../../core/http/fault';
import { PerAssociation } from '../../core/queries/per-association';
import { loadLeaving } from '../../core/queries/states';
import { NextSearch } from './next-search';
import { loadUnlessErased } from './people';

/** An association while it is searched for messages. */
export interface Visit extends AssociationDocument {
  readonly models: ReadModels;
  readonly next: NextSearch;
}

type Work = (visit: Visit) => Promise<void>;

export class SearchSchedule {
  /** When each association is searched again. An event removes that time, so that it is searched at once. */
  private readonly schedule: PerAssociation<{ at?: Instant }>;
  /** The schedule as `listDue` last read it. `searchAll` writes the next times into its entries. */
  private times = new Map<AssociationId, { at?: Instant }>();
  /** The associations with a message that has failed and may still be delivered. */
  private readonly retrying = new Set<AssociationId>();

  constructor(private readonly installation: Installation) {
    this.schedule = new PerAssociation(installation, async (id) => {
      const models = installation.models.of(id);
      const { closed } = await loadLeaving(models);
      if (closed?.erasedAt || models.isErased(id)) return undefined;
      // The first search after a start counts as one by the clock, since no event has caused it.
      const isStart = this.times.size === 0;
      return isStart ? { at: models.clock.now() } : {};
    });
  }

  get isRetrying(): boolean {
    return this.retrying.size > 0;
  }

  /** Has an association searched as after an event. It is for changes that are not in the log. */
  wake(id: AssociationId): void {
    this.schedule.markOutdated(id);
  }

  /** Lists the associations that have new events, or in which a message can be due by now. */
  async listDue(head: Position): Promise<AssociationId[]> {
    this.times = await this.schedule.at(head);
    // An erased association is never searched again.
    for (const id of this.retrying) if (!this.times.has(id)) this.retrying.delete(id);
    const now = this.installation.models.clock.now();
    return [...this.times].filter(([, { at = now }]) => at <= now).map(([id]) => id);
  }

  /** Searches each of these associations, and notes when it has to be searched next. */
  searchAll(ids: readonly AssociationId[], search: Work): Promise<void> {
    return this.visitAll(ids, async (visit) => {
      const { id, next } = visit;
      const entry = orThrow(this.times.get(id), 'the time of a search');
      // An entry has no time after an event. More events are likely to follow, so the next search is simply set within
      // ten minutes. Only a search that comes by the clock works out when the next message is due.
      if (!entry.at) next.comeSoon();
      await search(visit).catch((error: unknown) => {
        // This rethrows every error except that of a stopped read model, after which the search is repeated soon.
        skipIfStopped(error);
        next.comeSoon();
      });
      entry.at = next.at;
      if (next.isRetrying) this.retrying.add(id);
      else this.retrying.delete(id);
    });
  }

  /** Does work in each of these associations, without changing the schedule. */
  async visitAll(ids: readonly AssociationId[], work: Work): Promise<void> {
    for (const id of ids) {
      const { models: allModels, executor } = this.installation;
      // Without new events, the states are not added to the cache. Hundreds of associations would fill the memory.
      const isQuiet = this.times.get(id)?.at !== undefined;
      const models = { ...allModels.of(id), ...(isQuiet && { load: executor.passingLoader() }) };
      const association = await loadUnlessErased(models).catch(skipIfStopped);
      if (!association) continue;
      const next = new NextSearch(models.clock.now(), association.timeZone);
      await work({ ...association, models, next }).catch(skipIfStopped);
    }
  }
}
