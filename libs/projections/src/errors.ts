import type { Position } from '@jointly/event-store';
import { NamedError } from '@jointly/kernel';

/** A read model does not contain yet what the reader asked for. Try again in a moment. */
export class ProjectionBehind extends NamedError {
  constructor(
    readonly projection: string,
    /** The number of events between the read model and the wanted position. */
    readonly lagEvents: number,
    readonly retryAfterMs: number,
    /** Set while the read model is being prepared: how much of that is done, from 0 to 99. */
    readonly percent?: number,
  ) {
    super(`${projection} is still ${lagEvents} events behind what you asked for; try again in ${retryAfterMs} ms.`);
  }
}

/** A read model stopped at an event that it can't process. Waiting does not help. */
export class ProjectionFaulted extends NamedError {
  constructor(
    readonly projection: string,
    readonly reason: string,
  ) {
    super(`${projection} has stopped: ${reason}`);
  }
}

/** The read model was folded from another log, or from events that this log no longer has. */
export class LogBehindReadModel extends NamedError {
  constructor(projection: string, why: string) {
    super(
      `The read model ${projection} was folded from events that this log does not hold: ${why}. ` +
        'Run `jointly projections rebuild`, then start again.',
    );
  }
}

/** The log ends before events that a read model has folded. It was cut, or replaced by an old copy. */
export class LogShortened extends NamedError {
  constructor(missing: number) {
    super(
      `${missing} events at the end of the log are missing: read models have seen them. ` +
        'Restore a backup with `jointly store restore`; the log itself can be given as one where there is none.',
    );
  }
}

/** Another projector moved the checkpoint. This one must not write any more. */
export class OwnershipLost extends NamedError {
  constructor(projection: string, position: Position) {
    super(`Another process has moved ${projection} on from ${position}. Only one projector may run on a directory.`);
  }
}

/** The log changes something that it never created. Either the events or the fold are wrong. */
export class MissingDocument extends NamedError {
  constructor(key: string) {
    super(`The log changes ${key}, which it never created.`);
  }
}

/** Says in one line what a fold has thrown. */
export const describeThrown = (error: unknown): string => String(error).replaceAll(/\s+/g, ' ').slice(0, 300);

/** What an operator does about a read model that has stopped. */
export const adviceOnStops =
  'Nothing is lost, but some pages lack entries and say so. Install a version that corrects this fault, and restart the server.';

/** The file of a read model is damaged. It can be made again from the log. */
export class ReadModelDamaged extends NamedError {
  constructor(
    readonly projection: string,
    override readonly cause: unknown,
  ) {
    super(beingMadeAgain);
  }
}

/** The message of the health page for a damaged read model, until it has reached the end of the log again. */
export const beingMadeAgain = 'Its file was damaged and is being made again from the log.';

/** The thread or process that folds has ended unexpectedly. */
export class ProjectionsFailed extends NamedError {}
