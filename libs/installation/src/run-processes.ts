// Runs what happens without a command of a person: deadlines, and rules between streams.
import type { CommandExecutor, CommandRequest, EventFeed, Position } from '@jointly/event-store';
import { allProcesses } from '@jointly/domain';
import type { AssociationId, Clock, Instant } from '@jointly/kernel';
import type { Keys } from '@jointly/privacy';
import {
  advance,
  Consequences,
  ControlledClock,
  erasure,
  ProcessDatabase,
  resumingTimers,
  startProcesses,
  Timers,
  type AwaitReadModels,
} from '@jointly/processes';
import type { Logger } from 'pino';
import { aggregates, registry } from './catalogue';

/** A clock that only moves when somebody moves it. */
export abstract class MovableClock {
  abstract now(): Instant;
  /**
   * Moves the clock forward. Each deadline on the way passes at its due time.
   * @throws RangeError for an earlier time
   */
  abstract advance(to: Instant): Promise<void>;
}

interface ProcessParts {
  readonly executor: CommandExecutor;
  readonly clock: Clock;
  readonly feed: EventFeed;
  /** The end of the log when the server started. */
  readonly endAtStart: Position;
  readonly keys: Keys;
  readonly eraseAssociation: (association: AssociationId) => Promise<void>;
  readonly log: Logger;
  /** The file of the processes' database. */
  readonly path: string;
  /** The file that `jointly projections prepare` may have left for new processes. */
  readonly preparedPath: string;
  /** Resolves when the read models contain everything that is in the log by now. */
  readonly waitForReadModels: () => Promise<void>;
  readonly keepPaceWithReadModels: AwaitReadModels;
  /** Resolves when the server accepts requests. The processes begin to read only then, or at once if it is absent. */
  readonly listening: Promise<void> | undefined;
}

const beginningOfLog = 0n;

/** Starts all processes. They read the log again from where they stopped. */
export async function runProcesses({
  executor,
  clock,
  feed,
  endAtStart,
  keys,
  eraseAssociation,
  log,
  path,
  preparedPath,
  waitForReadModels,
  keepPaceWithReadModels,
  listening,
}: ProcessParts) {
  const database = new ProcessDatabase(path);
  database.takeOver(preparedPath);
  const timers = new Timers({
    database,
    aggregates,
    clock,
    endAtStart,
    // Loading as of the log's beginning saves asking the log for its end. A state that lacks the newest events does no
    // harm, since the timers get those events from the feed later.
    load: (stream, atLeast) => executor.load(stream, atLeast, beginningOfLog),
    tick: (stream) => executor.recordDueDeadlines(stream),
    onFault: ({ stream, name }, err) => log.error({ err, stream, deadline: name }, 'a deadline could not be recorded'),
  });
  /** Automatic commands that follow from events, across streams. */
  const consequences = new Consequences(
    allProcesses,
    (request) => executor.execute(request),
    feed,
    keepPaceWithReadModels,
  );
  const processes = await startProcesses({
    feed,
    registry,
    database,
    processes: [
      timers,
      // Personal data is erased by destroying the key that encrypts it.
      erasure((association, subject) => {
        keys.store.destroy(association, subject);
        return keys.settled();
      }, eraseAssociation),
      ...consequences.processes,
      // This process carries out what follows when a member leaves the association.
      consequences.leaving(database),
      resumingTimers(timers),
    ],
    onFault: ({ name }, err) => log.error({ err, process: name }, 'a process has stopped'),
    after: listening,
  });
  timers.start();
  /** Executes a command, and answers when the automatic commands that follow from it are done too. */
  const carryOut = async (request: CommandRequest) => {
    const outcome = await executor.execute(request);
    return consequences.of(outcome, processes);
  };
  const toMovable = (controlledClock: ControlledClock): MovableClock => ({
    now: () => controlledClock.now(),
    async advance(to) {
      await advance(controlledClock, to, { timers, processes });
      await waitForReadModels();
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
