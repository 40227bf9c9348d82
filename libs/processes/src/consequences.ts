// A consequence is a command that a process sends because of an event, usually to another stream. A client should see
// the consequences of its own command when it gets the answer. So the answer waits for them for a short time.
import { LRUCache } from 'lru-cache';
import type { CommandRequest, Outcome, Position, StreamReader } from '@jointly/event-store';
import type { RecordedEvent } from '@jointly/kernel';
import { isLeaving, leaving } from './leaving';
import { Portions, type AwaitReadModels, type Execute } from './portions';
import { createManagerProcess, type Process, type ProcessManager } from './process';
import type { ProcessDatabase } from './process-database';
import type { RunningProcesses } from './run';

/** The milliseconds that an answer waits for the consequences of its command. Slower ones continue without it. */
const maxWaitMs = 2_000;

/** Whether a command may follow from one of these events. */
export const hasConsequences = (events: readonly RecordedEvent[], managers: readonly ProcessManager[]): boolean =>
  events.some((event) => isLeaving(event) || managers.some((manager) => manager.react(event).length > 0));

/**
 * Delays the answer to a command until the commands that follow from it are done too. Whether there are any is known
 * from the events of the first command, so an answer without consequences is not delayed.
 */
export class Consequences {
  /** The log position of the last consequence, by correlation id. */
  private readonly lastPositions = new LRUCache<string, Position>({ max: 10_000 });
  private readonly portions: Portions;

  constructor(
    private readonly managers: readonly ProcessManager[],
    execute: Execute,
    private readonly log: StreamReader,
    awaitReadModels?: AwaitReadModels,
  ) {
    this.portions = new Portions(execute, awaitReadModels);
  }

  /** The processes that carry out consequences, to be run with all others. */
  get processes(): Process[] {
    return this.managers.map((manager) => createManagerProcess(manager, (request) => this.carryOut(request)));
  }

  /** The process that carries out what follows from a member's leaving. */
  leaving(database: ProcessDatabase): Process {
    return leaving(database, (request) => this.carryOut(request));
  }

  /** Waits for the consequences of a command. Returns its outcome, with the position at which they can be read. */
  async of(outcome: Outcome, { reached }: Pick<RunningProcesses, 'reached'>): Promise<Outcome> {
    const { events, position, repeated } = outcome;
    // A repeated command returns no events, but consequences of its first run may still be under way.
    if (!hasConsequences(events, this.managers) && !repeated) return outcome;
    const correlationId = events.at(-1)?.metadata.correlationId ?? (await this.firstCorrelationId(outcome));
    // `reached` waits until the processes have handled the log up to a position. The position is passed as a function,
    // since it moves on with every consequence, and consequences can have consequences too.
    const lastPosition = (): Position => latest(position, this.lastPositions.get(correlationId));
    await reached(lastPosition, maxWaitMs);
    return { ...outcome, position: lastPosition() };
  }

  /** Reads the correlation id that a repeated command had the first time, from its last event in the log. */
  private async firstCorrelationId({ stream, revision }: Outcome): Promise<string> {
    for await (const [event] of this.log.readStream(stream, revision, revision))
      if (event) return event.metadata.correlationId;
    return '';
  }

  /** Executes a command that follows from an event, and notes its log position for the answer that waits. */
  private async carryOut(request: CommandRequest): Promise<Outcome> {
    const outcome = await this.portions.execute(request);
    const { correlationId } = request;
    if (correlationId === undefined) return outcome;
    this.lastPositions.set(correlationId, latest(outcome.position, this.lastPositions.get(correlationId)));
    return outcome;
  }
}

const latest = (a: Position, b: Position = 0n): Position => (a > b ? a : b);
