// Follows the id of the log through an export.
import type { Finding } from '../checks/check';

type Place = Pick<Finding, 'association' | 'sequence'>;

export const otherAttributes = 'its attributes were changed, or belong to another log';

/**
 * The lines of an export name one log. But an export is continued after a checkpoint, and the log may have been moved
 * meanwhile. So the event after a checkpoint may name a new id, if the next checkpoint has that id too.
 */
export class ExportedIds {
  private current: string | undefined;
  /** A new id that no checkpoint has confirmed yet, with its first event. */
  private claimed: { readonly logId: string; readonly place: Place } | undefined;
  private isAfterCheckpoint = false;

  /** The id that the line of an event should have, given the one that it names. */
  ofEvent(logId: string, place: Place): string {
    this.current ??= logId;
    if (this.isAfterCheckpoint && logId !== this.current) this.claimed = { logId, place };
    this.isAfterCheckpoint = false;
    return logId === this.claimed?.logId ? logId : this.current;
  }

  /** Takes the id of a checkpoint. Returns the fault if the events before it began to name another one. */
  confirm(logId: string): Finding | undefined {
    const { claimed } = this;
    this.claimed = undefined;
    this.isAfterCheckpoint = true;
    if (claimed && claimed.logId !== logId) return { ...claimed.place, says: otherAttributes };
    if (claimed) this.current = logId;
    return undefined;
  }
}
