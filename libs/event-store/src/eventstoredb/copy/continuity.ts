import { setTimeout as sleep } from 'node:timers/promises';
import type { Position } from '../../port';
import type { Connection } from '../client/connection';
import { EventsLost } from '../errors';
import type { Mirror } from './mirror';
import { findLostEvents } from './overlap';

/** An event that the server has shown to this process. The local copy of the log may not have it yet. */
interface SeenEvent {
  readonly position: Position;
  readonly stream?: string;
  readonly revision?: number;
}

/** Whether the event that the server now has at the position of a seen event is still the same one. */
function isSameEvent(seenEvent: SeenEvent, serverEvent: { streamId: string; revision: bigint }): boolean {
  const isKnownOnlyByPosition = !seenEvent.stream;
  if (isKnownOnlyByPosition) return true;
  return serverEvent.streamId === seenEvent.stream && Number(serverEvent.revision) === seenEvent.revision;
}

/**
 * The milliseconds before a loss is checked again. A former leader may have answered, which lacks the newest events.
 */
const confirmLossAfterMs = 1_000;
/** While events are lost, the server is asked at this interval whether it has them again. */
const recheckLossEveryMs = 2_000;

/**
 * Makes sure that the server has not lost events that this process knows. That happens when the server is restored from
 * a backup. The server would then accept commands that were decided on the lost events.
 *
 * A restore interrupts the connection. So after each interruption, calls wait until the server has shown two events:
 * the last event of the local copy (the mirror), and the newest event that this process has seen.
 */
export class Continuity {
  private newestSeenEvent: SeenEvent | undefined;
  private interruptions = 0;
  /** The number of interruptions before the last successful check. It begins at -1, so that the first call checks. */
  private checkedInterruptions = -1;
  private runningCheck: Promise<void> | undefined;
  private loss: EventsLost | undefined;

  /**
   * @param onLoss called with a loss before any call fails because of it, whenever the loss changes, and with
   * undefined when the server has the events again
   */
  constructor(
    private readonly connection: Connection,
    private readonly mirror: Mirror,
    private readonly onLoss: (loss: EventsLost | undefined) => void,
  ) {}

  saw(event: SeenEvent): void {
    if (event.position > (this.newestSeenEvent?.position ?? 0n)) this.newestSeenEvent = event;
  }

  interrupted(): void {
    this.interruptions++;
  }

  /**
   * Confirms that the server still has the known events. The server is asked only at first and after an interruption.
   * @throws EventsLost, errors of the server
   */
  async confirm(): Promise<void> {
    const { interruptions } = this;
    while (this.checkedInterruptions < interruptions && !this.loss) {
      // All callers share the check that is running.
      this.runningCheck ??= this.check().finally(() => (this.runningCheck = undefined));
      await this.runningCheck;
    }
    if (this.loss) throw this.loss;
  }

  private async check(): Promise<void> {
    const { interruptions } = this;
    let loss = await this.findLoss();
    if (loss) {
      await sleep(confirmLossAfterMs);
      loss = await this.findLoss();
    }
    if (loss) void this.refuseWhileLost(loss);
    else this.checkedInterruptions = interruptions;
  }

  /** Makes `confirm` fail until the server has the events again. Another restore can change which events are lost. */
  private async refuseWhileLost(firstLoss: EventsLost): Promise<void> {
    this.setLoss(firstLoss);
    while (this.loss) {
      await sleep(recheckLossEveryMs, undefined, { ref: false });
      const loss: EventsLost | undefined = await this.findLoss().catch(() => this.loss);
      if (loss?.message !== this.loss.message) this.setLoss(loss);
    }
  }

  private setLoss(loss: EventsLost | undefined): void {
    this.loss = loss;
    this.onLoss(loss);
  }

  /** Asks the server for the copy's last event, and then for the newest seen event if that is later. */
  private async findLoss(): Promise<EventsLost | undefined> {
    const loss = await findLostEvents(this.connection, this.mirror);
    if (loss) return loss;
    const seenEvent = this.newestSeenEvent;
    const isAheadOfCopy = seenEvent !== undefined && seenEvent.position > this.mirror.head;
    if (!isAheadOfCopy) return undefined;
    const serverEvent = await this.connection.readAt(seenEvent.position);
    if (serverEvent && isSameEvent(seenEvent, serverEvent)) return undefined;
    // The error lists only the lost events that the copy holds, and the copy does not hold this one.
    return new EventsLost([]);
  }
}
