// Decides when the server next looks through each association for tasks and news of which its people have not been
// told. Such a pass is called a search. It runs after new events, and otherwise at the time that the previous search
// asked for, such as the morning before a deadline. Messages and push notifications each have a schedule of their own.
import type { Position } from '@jointly/event-store';
import type { Installation, ReadModels } from '@jointly/installation';
import { orThrow, type AssociationId, type Instant } from '@jointly/kernel';
import type { AssociationDocument } from '@jointly/read-models';
import { skipIfStopped } from '../../core/http/fault';
import { PerAssociation } from '../../core/queries/per-association';
import { loadLeaving } from '../../core/queries/states';
import { NextSearch } from './next-search';
import { loadUnlessErased } from './people';

/** An association while it is searched. The search notes in `next` when it has to run again. */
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
      // No event has caused the first search after the server's start, so it gets a time like any scheduled search.
      const isStart = this.times.size === 0;
      return isStart ? { at: models.clock.now() } : {};
    });
  }

  get isRetrying(): boolean {
    return this.retrying.size > 0;
  }

  /** Makes a search of the association due at once. It is for changes that cause no event, such as a new device. */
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
      // An entry without a time means that an event has caused this search. More events are likely to follow, so the
      // next search is simply set within ten minutes. Only a scheduled search works out when the next message is due.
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
