import { setTimeout as sleep } from 'node:timers/promises';
import type { Position } from '../../port';
import type { Connection } from '../client/connection';
import { EventsLost } from '../errors';
import type { Mirror } from './mirror';
import { lossOf } from './overlap';

/** An event that the server has shown to this process. The copy may not have it yet. */
interface Seen {
  readonly position: Position;
  readonly stream?: string;
  readonly revision?: number;
}

/** The milliseconds before a loss is checked again. A former leader may have answered, which lacks the newest events. */
const secondLook = 1_000;
const laterLooks = 2_000;

/**
 * Makes sure that the server's log still is the one that this process knows. A restore from a backup interrupts the
 * connection, and afterwards the server would accept commands that were decided on events that it no longer has. So
 * after each interruption, calls wait until the server has shown the last event of the copy and the newest one seen.
 */
export class Continuity {
  private newest: Seen | undefined;
  private interruptions = 0;
  /** The number of interruptions before the last successful check. */
  private checked = -1;
  private checking: Promise<void> | undefined;
  private loss: EventsLost | undefined;

  /** @param onLoss called before any call fails for a loss, and without one if the server has the events again */
  constructor(
    private readonly connection: Connection,
    private readonly mirror: Mirror,
    private readonly onLoss: (loss: EventsLost | undefined) => void,
  ) {}

  saw(event: Seen): void {
    if (event.position > (this.newest?.position ?? 0n)) this.newest = event;
  }

  interrupted(): void {
    this.interruptions++;
  }

  /** Resolves at once unless there was an interruption. @throws EventsLost, errors of the server */
  async confirm(): Promise<void> {
    const { interruptions } = this;
    while (this.checked < interruptions && !this.loss)
      await (this.checking ??= this.check().finally(() => (this.checking = undefined)));
    if (this.loss) throw this.loss;
  }

  private async check(): Promise<void> {
    const { interruptions } = this;
    const loss = (await this.findLoss()) && (await sleep(secondLook).then(() => this.findLoss()));
    if (loss) void this.refuseWhileLost(loss);
    else this.checked = interruptions;
  }

  private async refuseWhileLost(loss: EventsLost): Promise<void> {
    this.onLoss((this.loss = loss));
    do await sleep(laterLooks, undefined, { ref: false });
    while (await this.findLoss().catch(() => loss));
    this.onLoss((this.loss = undefined));
  }

  private async findLoss(): Promise<EventsLost | undefined> {
    const loss = await lossOf(this.connection, this.mirror);
    if (loss || !this.newest || this.newest.position <= this.mirror.head) return loss;
    const { position, stream, revision } = this.newest;
    const event = await this.connection.readAt(position);
    const isSame = event && (!stream || (event.streamId === stream && Number(event.revision) === revision));
    return isSame ? undefined : new EventsLost([]);
  }
}
