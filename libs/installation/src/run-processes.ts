// Runs what happens without a command of a person: deadlines, and rules between streams.
import type { CommandExecutor, CommandRequest, EventFeed } from '@jointly/event-store';
import { allProcesses } from '@jointly/domain';
import type { Clock, Instant } from '@jointly/kernel';
import type { Keys } from '@jointly/privacy';
import {
  advance,
  Consequences,
  ControlledClock,
  erasure,
  ProcessDatabase,
  startProcesses,
  Timers,
} from '@jointly/processes';
import type { Logger } from 'pino';
import { aggregates, registry } from './catalogue';

/** A clock that only moves when somebody moves it. */
export abstract class MovableClock {
  abstract now(): Instant;
  /** Every deadline on the way takes effect at its due time. @throws RangeError for an earlier time */
  abstract advance(to: Instant): Promise<void>;
}

interface ProcessParts {
  readonly executor: CommandExecutor;
  readonly clock: Clock;
  readonly feed: EventFeed;
  readonly keys: Keys;
  readonly log: Logger;
  /** The file of the processes' database. */
  readonly path: string;
  /** Resolves when the read models contain everything that is in the log by now. */
  readonly shown: () => Promise<void>;
  /** Resolves when the server accepts requests. The processes begin to read only then, or at once if it is absent. */
  readonly listening: Promise<void> | undefined;
}

/** Starts all processes. They read the log again from where they stopped. */
export async function runProcesses({ executor, clock, feed, keys, log, path, shown, listening }: ProcessParts) {
  const database = new ProcessDatabase(path);
  const timers = new Timers({
    database,
    aggregates,
    clock,
    // With `0n`, the end of the log is not asked for. Later events arrive in the feed too.
    load: (stream, atLeast) => executor.load(stream, atLeast, 0n),
    tick: (stream) => executor.recordDueDeadlines(stream),
    onFault: ({ stream, name }, err) => log.error({ err, stream, deadline: name }, 'a deadline could not be recorded'),
  });
  /** Automatic commands that follow from events, across streams. */
  const consequences = new Consequences(allProcesses, (request) => executor.execute(request), feed);
  const processes = await startProcesses({
    feed,
    registry,
    database,
    processes: [
      timers,
      erasure((association, subject) => {
        keys.store.destroy(association, subject);
        return keys.settled();
      }),
      ...consequences.processes,
      consequences.leaving(database),
    ],
    onFault: ({ name }, err) => log.error({ err, process: name }, 'a process has stopped'),
    after: listening,
  });
  timers.start();
  /** Answers when the automatic consequences are done too. */
  const carryOut = async (request: CommandRequest) => consequences.of(await executor.execute(request), processes);
  const toMovable = (controlledClock: ControlledClock): MovableClock => ({
    now: () => controlledClock.now(),
    async advance(to) {
      await advance(controlledClock, to, { timers, processes });
      await shown();
    },
  });
  const movable = clock instanceof ControlledClock ? toMovable(clock) : undefined;
  const stop = async (): Promise<void> => {
    await timers.stop();
    await processes.stop();
    database.close();
  };
  return { processes, carryOut, movable, stop };
}
