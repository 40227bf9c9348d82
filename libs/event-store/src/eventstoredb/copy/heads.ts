import type { Connection } from '../client/connection';
import { within } from '../client/deadline';
import type { WirePosition } from './feed';
import { isOurs } from '../client/wire-event';

/** The size of the first page. Usually the last event is ours; if not, the search goes back in growing steps. */
const firstPage = 1;
const longestPage = 256;

/** The positions at which the server's log and our part of it end; 0 where there are no events. */
export interface Heads {
  readonly all: bigint;
  readonly ours: bigint;
}

/**
 * The local copy of our part of the log. `head` is the position of its last event, and `checkpoint` the position up to
 * which the server's log has been read. So no event of ours lies between them.
 */
interface Copy {
  readonly head: bigint;
  readonly checkpoint: WirePosition | undefined;
}

/**
 * Searches backwards from the end for our last event. Parts that an earlier search or the copy has read are skipped. So
 * each event of another application is read only once, however many there are.
 */
export class HeadSearch {
  /** The number of pages that all searches have read, which shows whether one makes progress. */
  pages = 0;
  private found: Heads = { all: 0n, ours: 0n };
  /** The range in which a failed search found no event of ours. The next search skips it. */
  private seen: { readonly from: bigint; readonly downTo: bigint } | undefined;
  private running: Promise<Heads> | undefined;
  private next: Promise<Heads> | undefined;

  /** @param patience the milliseconds that one caller waits; the search goes on for later callers */
  constructor(
    private readonly connection: Connection,
    private readonly patience: number,
    private readonly copy: () => Copy | undefined,
  ) {}

  /** @throws CallFailed, and errors of the server */
  read(): Promise<Heads> {
    return within(this.patience, this.searchFromNow(), 'a search for the end of the log');
  }

  /**
   * One search runs at a time. The running one may have missed an event that a new caller knows of, so all callers that
   * arrive meanwhile share the next one.
   */
  private searchFromNow(): Promise<Heads> {
    if (!this.running) return this.begin();
    return (this.next ??= this.running
      .catch(() => undefined)
      .then(() => {
        this.next = undefined;
        return this.begin();
      }));
  }

  private begin(): Promise<Heads> {
    this.running = this.search().finally(() => (this.running = undefined));
    return this.running;
  }

  private async search(): Promise<Heads> {
    const seen = this.seen;
    let end: bigint | undefined;
    let before: bigint | undefined;
    for (let page = firstPage; ; page = Math.min(page * 4, longestPage)) {
      const events = await this.connection.readBackwards(before, page);
      this.pages++;
      const known = this.known();
      for (const { streamId, position } of events) {
        before = position!.commit;
        end ??= before;
        if (before <= known.all) return this.remember(end, known.ours);
        if (isOurs(streamId)) return this.remember(end, before);
      }
      if (events.length < page) return this.remember(end ?? 0n, known.ours);
      if (seen && before! <= seen.from && before! > seen.downTo) before = seen.downTo;
      // Only one range is kept, without gaps. So the earlier one stays until this search has reached it.
      if (!seen || before! <= seen.downTo) this.seen = { from: end!, downTo: before! };
    }
  }

  /** Read again for each page, since the copy moves towards the search from the other side. */
  private known(): Heads {
    const { head = 0n, checkpoint } = this.copy() ?? {};
    return { all: maximum(checkpoint?.commit ?? 0n, this.found.all), ours: maximum(head, this.found.ours) };
  }

  private remember(all: bigint, ours: bigint): Heads {
    this.seen = undefined;
    return (this.found = { all, ours });
  }
}

const maximum = (one: bigint, other: bigint): bigint => (one > other ? one : other);
