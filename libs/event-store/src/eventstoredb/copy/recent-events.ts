import { isDeepStrictEqual } from 'node:util';
import type { Position } from '../../port';
import type { Connection } from '../client/connection';
import { isOurs, requirePosition, type Recorded } from '../client/wire-event';

const eventCount = 300;

/**
 * Reads the server's events with which the end of the copy is compared. It keeps what has arrived, so that a read
 * continues where it was cut, and a failed subscription does not cause the same read again.
 */
export class RecentEvents {
  private events: readonly Recorded[] = [];

  constructor(private readonly connection: Connection) {}

  /**
   * Returns the event at a position and those before it, the newest first.
   * @returns undefined if the server has no event at this position
   */
  async through(position: Position): Promise<readonly Recorded[] | undefined> {
    const newest = await this.connection.readAt(position);
    if (!newest) return undefined;
    const [keptNewest] = this.events;
    // The id is not enough: a command that is repeated after a restore gives its event the same id.
    const isSameEnd = isDeepStrictEqual(keptNewest, newest);
    // Each attempt has a list of its own, since an abandoned read may still deliver events.
    // It continues at an event of ours, since a scavenge may have removed any other.
    const oldestOfOurs = this.events.findLastIndex(({ streamId }) => isOurs(streamId));
    const events = [newest, ...(isSameEnd ? this.events.slice(1, oldestOfOurs + 1) : [])];
    this.events = events;
    const before = requirePosition(events.at(-1) ?? newest);
    if (events.length < eventCount)
      await this.connection.readBackwards(before, eventCount - events.length, (event) => events.push(event));
    return events;
  }

  forget(): void {
    this.events = [];
  }
}
