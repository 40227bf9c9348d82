import type { Connection } from '../client/connection';
import type { WirePosition } from './feed';
import { isOurs, requirePosition } from '../client/wire-event';

// Finds where our log ends on EventStoreDB. The server's log also holds events of the server itself and of other
// applications. An event is "ours" if it is in the stream of an association.

/** The size of the first page. Usually the last event is ours; if not, the search goes back in growing steps. */
const firstPageSize = 1;
const largestPageSize = 256;

/** The positions at which the server's log and our part of it end; 0 where there are no events. */
export interface Heads {
  /** The last event of any stream, also of the server itself and of other applications. */
  readonly all: bigint;
  /** The last event of an association's stream. */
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

/** A part of the log that a search has read backwards. So `from` is the higher position. */
interface SearchedRange {
  readonly from: bigint;
  readonly downTo: bigint;
}

/** Returns where a search goes on: at the lower end of the range if the cursor lies in it, and else at the cursor. */
function skipRange(cursor: bigint, range: SearchedRange | undefined): bigint {
  if (!range) return cursor;
  const isInRange = cursor <= range.from && cursor > range.downTo;
  return isInRange ? range.downTo : cursor;
}

/**
 * Searches backwards from the end for our last event. Parts that an earlier search or the copy has read are skipped. So
 * each event of another application is read only once, however many there are.
 */
export class HeadSearch {
  /** The number of pages that all searches have read, which shows whether one makes progress. */
  pages = 0;
  private lastResult: Heads = { all: 0n, ours: 0n };
  /** The range in which an unfinished search found no event of ours. If it fails, the next search skips the range. */
  private searchedRange: SearchedRange | undefined;
  private runningSearch: Promise<Heads> | undefined;
  /** The search that begins when the running one has ended. */
  private nextSearch: Promise<Heads> | undefined;

  constructor(
    private readonly connection: Connection,
    private readonly copy: () => Copy | undefined,
  ) {}

  /**
   * Returns the result of a search that begins no earlier than this call. A search that is running already may have
   * missed an event that the caller knows of. Only one search runs at a time, so waiting callers share the next one.
   * @throws CallFailed, and errors of the server
   */
  read(): Promise<Heads> {
    if (!this.runningSearch) return this.begin();
    this.nextSearch ??= this.runningSearch
      .catch(() => undefined)
      .then(() => {
        this.nextSearch = undefined;
        return this.begin();
      });
    return this.nextSearch;
  }

  private begin(): Promise<Heads> {
    this.runningSearch = this.search().finally(() => (this.runningSearch = undefined));
    return this.runningSearch;
  }

  private async search(): Promise<Heads> {
    const earlierRange = this.searchedRange;
    /** The position of the first event that this search reads, which is the last one of the log. */
    let end: bigint | undefined;
    /** The position of the oldest event that was looked at. The next page lies before it. */
    let cursor: bigint | undefined;
    for (let pageSize = firstPageSize; ; pageSize = Math.min(pageSize * 4, largestPageSize)) {
      const events = await this.connection.readBackwards(cursor, pageSize);
      this.pages++;
      const knownHeads = this.knownHeads();
      for (const event of events) {
        cursor = requirePosition(event);
        end ??= cursor;
        const hasReachedKnownPart = cursor <= knownHeads.all;
        if (hasReachedKnownPart) return this.finish({ all: end, ours: knownHeads.ours });
        if (isOurs(event.streamId)) return this.finish({ all: end, ours: cursor });
      }
      // Both positions are still unset only if the log is empty.
      if (end === undefined || cursor === undefined) return this.finish({ all: 0n, ours: knownHeads.ours });
      const hasReachedBeginning = events.length < pageSize;
      if (hasReachedBeginning) return this.finish({ all: end, ours: knownHeads.ours });

      cursor = skipRange(cursor, earlierRange);
      // Only one searched range is remembered, so the earlier one stays until this search has covered it too.
      const coversEarlierRange = earlierRange === undefined || cursor <= earlierRange.downTo;
      if (coversEarlierRange) this.searchedRange = { from: end, downTo: cursor };
    }
  }

  /** What the copy and the last search know. It is read for each page, since the copy grows during a search. */
  private knownHeads(): Heads {
    const copy = this.copy();
    return {
      all: maximum(copy?.checkpoint?.commit ?? 0n, this.lastResult.all),
      ours: maximum(copy?.head ?? 0n, this.lastResult.ours),
    };
  }

  private finish(heads: Heads): Heads {
    this.searchedRange = undefined;
    this.lastResult = heads;
    return heads;
  }
}

const maximum = (a: bigint, b: bigint): bigint => (a > b ? a : b);
