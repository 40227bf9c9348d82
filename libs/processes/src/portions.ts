// One command can have hundreds of consequences, as when all members are billed. All at once, they would block the
// server's thread, and leave the read models so much to fold that everybody who reads their own write has to wait.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { zip } from 'es-toolkit';
import { isTransient, type CommandRequest, type Outcome, type Position } from '@jointly/event-store';
import { addTo } from '@jointly/kernel';

export type Execute = (request: CommandRequest) => Promise<Outcome>;

/** Resolves when the read models have folded the log up to a position, or when that takes too long. It never rejects. */
export type AwaitReadModels = (position: Position) => Promise<void>;

const commandsPerPortion = 50;

/** A portion is large if this many of its events follow from the same command. */
const manyEvents = 40;

interface Waiting {
  readonly request: CommandRequest;
  readonly resolve: (outcome: Outcome) => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Executes commands in their order, one portion at a time. Requests are answered between two portions, and the read
 * models stay at most two large portions behind.
 */
export class Portions {
  private readonly queue: Waiting[] = [];
  private isRunning = false;
  private endOfLargePortion: Position | undefined;

  constructor(
    private readonly executeNow: Execute,
    private readonly awaitReadModels?: AwaitReadModels,
  ) {}

  execute(request: CommandRequest): Promise<Outcome> {
    return new Promise((resolve, reject) => {
      this.queue.push({ request, resolve, reject });
      if (!this.isRunning) void this.run();
    });
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    // The calling code goes on first, so that the commands which it sends at the same moment join the portion.
    await Promise.resolve();
    while (this.queue.length > 0) {
      const portion = this.queue.splice(0, commandsPerPortion);
      const hasMore = this.queue.length > 0;
      const end = findEndIfLarge(await this.executePortion(portion));
      if (end !== undefined) await this.keepPace(end);
      if (hasMore) await nextTurn();
    }
    this.isRunning = false;
  }

  /** Waits only for the previous large portion, so that the read models fold one while the next is decided. */
  private async keepPace(end: Position): Promise<void> {
    if (this.endOfLargePortion !== undefined) await this.awaitReadModels?.(this.endOfLargePortion);
    this.endOfLargePortion = end;
  }

  /** Answers the commands in their order, since those that fail are sent again in the order of their answers. */
  private async executePortion(portion: readonly Waiting[]): Promise<Outcome[]> {
    const results = await Promise.allSettled(portion.map(async ({ request }) => this.executeNow(request)));
    const outcomes: Outcome[] = [];
    let transientFault: Error | undefined;
    for (const [{ resolve, reject }, result] of zip(portion, results)) {
      if (result.status === 'fulfilled') {
        resolve(result.value);
        outcomes.push(result.value);
      } else {
        reject(result.reason);
        if (isTransient(result.reason)) transientFault = result.reason;
      }
    }
    // Later commands must not overtake one that will be sent again, so they fail too.
    if (transientFault) for (const { reject } of this.queue.splice(0)) reject(transientFault);
    return outcomes;
  }
}

function findEndIfLarge(outcomes: readonly Outcome[]): Position | undefined {
  const eventCounts = new Map<string, number>();
  let end = 0n;
  for (const { events, position } of outcomes) {
    for (const { metadata } of events) addTo(eventCounts, metadata.correlationId, 1);
    if (position > end) end = position;
  }
  return Math.max(...eventCounts.values()) >= manyEvents ? end : undefined;
}
