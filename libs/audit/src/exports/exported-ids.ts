// Every line of an export names the id of its log. This file follows that id, to find lines from another log.
import type { Finding } from '../checks/check';

type Place = Pick<Finding, 'association' | 'sequence'>;

export const changedAttributesMessage = 'its attributes were changed, or belong to another log';

/**
 * Usually all lines of an export name the same id. But an export can be continued later, after its last checkpoint, and
 * a log gets a new id when it is moved to another store. So the event after a checkpoint may name a new id, if the next
 * checkpoint has that id too.
 */
export class ExportedIds {
  /** The id of the first event, or the latest new id that a checkpoint has confirmed. */
  private current: string | undefined;
  /** A new id that no checkpoint has confirmed yet, with its first event. */
  private claimed: { readonly logId: string; readonly place: Place } | undefined;
  private isAfterCheckpoint = false;

  /** Notes the id that an event's line names, and returns the id that this line should have. */
  noteEvent(logId: string, place: Place): string {
    this.current ??= logId;
    if (this.isAfterCheckpoint && logId !== this.current) this.claimed = { logId, place };
    this.isAfterCheckpoint = false;
    return logId === this.claimed?.logId ? logId : this.current;
  }

  /** Notes the id of a checkpoint. Returns a fault if the events before it claimed a new id that is not this one. */
  noteCheckpoint(logId: string): Finding | undefined {
    const { claimed } = this;
    this.claimed = undefined;
    this.isAfterCheckpoint = true;
    if (claimed && claimed.logId !== logId) return { ...claimed.place, says: changedAttributesMessage };
    if (claimed) this.current = logId;
    return undefined;
  }
}
