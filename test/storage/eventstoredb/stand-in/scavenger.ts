import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { ScavengeResp } from '@eventstore/db-client/generated/operations_pb';
import type { LogRecord, StandInLog } from './log';

/** How a run ends. After anything but `Success`, the next run only continues to the same point. */
export type ScavengeResult = 'Success' | 'Errored' | 'Stopped' | 'Interrupted';

const points = '$scavengePoints';

/**
 * Imitates the scavenges of one EventStoreDB node, which delete hidden events from its disk. A "scavenge point" is an
 * event that marks how far a run goes. A run answers at once and works later. It removes what was hidden before its
 * point, and it writes a new point only if this node has completed the latest one.
 */
export class Scavenger {
  /** The point that this node has completed. */
  completed: LogRecord | undefined;
  /** How the next runs end. */
  readonly results: ScavengeResult[] = [];
  /** A run does not end before this. */
  held: Promise<unknown> | undefined;
  running: string | undefined;
  /** How often it was asked to start. */
  requests = 0;
  private unfinished: LogRecord | undefined;

  constructor(
    private readonly log: StandInLog,
    private readonly onCompleted: () => void,
  ) {}

  start(): ScavengeResp {
    const { STARTED, INPROGRESS } = ScavengeResp.ScavengeResult;
    this.requests++;
    if (this.running) return new ScavengeResp().setScavengeId(this.running).setScavengeResult(INPROGRESS);
    void this.run();
    return new ScavengeResp().setScavengeId(this.running!).setScavengeResult(STARTED);
  }

  async run(): Promise<void> {
    const scavengeId = randomUUID();
    this.running = scavengeId;
    const record = (type: string, data = {}): void =>
      this.log.writeSystemEvent(`$scavenges-${scavengeId}`, type, { scavengeId, ...data });
    record('$scavengeStarted');
    this.unfinished ??= await this.nextPoint();
    await this.held;
    const result = this.unfinished ? (this.results.shift() ?? 'Success') : 'Errored';
    const error = this.unfinished ? 'No space left.' : 'Failed to add new scavenge point: WrongExpectedVersion';
    if (result === 'Success') {
      this.completed = this.unfinished;
      this.unfinished = undefined;
      this.onCompleted();
    }
    record('$scavengeCompleted', { result, error: result === 'Errored' ? error : null });
    this.running = undefined;
  }

  /** Undefined if another node has written the next point meanwhile. */
  private async nextPoint(): Promise<LogRecord | undefined> {
    const latest = (): LogRecord | undefined => this.log.streams.get(points)?.at(-1);
    const before = latest();
    await sleep(20);
    if (before !== this.completed) return before;
    if (latest() !== before) return undefined;
    this.log.writeSystemEvent(points, '$scavengePoint');
    return latest();
  }
}
