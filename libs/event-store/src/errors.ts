import { NamedError, type StreamId } from '@jointly/kernel/without-schemas';
import { TransientFault } from './transient-fault';

/** Another writer was first. Read the new events and decide again. */
export class RevisionConflict extends TransientFault {
  constructor(
    readonly stream: StreamId,
    readonly expected: number,
    readonly actual: number | undefined,
  ) {
    super(`${stream} is at revision ${actual ?? 'unknown'}, not ${expected}.`);
  }
}

/**
 * An event of the append has an id that the log already has elsewhere: the same command was given for another stream.
 * Nothing was written, and repeating it does not help.
 */
export class EventIdTaken extends NamedError {
  constructor(readonly stream: StreamId) {
    super(`An event for ${stream} has an id that another event of the log has.`);
  }
}

/** The queue of appends is full. Nothing was written; try again in a moment. */
export class Overloaded extends TransientFault {
  constructor(readonly retryAfterMs = 250) {
    super('More is being written than the disk takes. Nothing was recorded; try again in a moment.');
  }
}

/** An append is larger than 16 MiB, or than 900 KiB even when it is compressed. Every adapter has these limits. */
export class AppendTooLarge extends NamedError {
  constructor(subject: string, bytes: number, limit: number) {
    super(`${subject} has ${bytes} bytes; the log takes ${limit}.`);
  }
}

/**
 * The append may or may not have been written. It is safe to repeat it with the same events, and the answer then tells.
 */
export class OutcomeUnknown extends TransientFault {
  constructor(stream: StreamId, cause: unknown) {
    super(`Whether ${stream} was written is not known.`, { cause });
  }
}

/** The log did not answer several times in a row, or its disk accepts no data. Nothing was recorded. */
export class LogUnreachable extends TransientFault {
  /** @param address given only where the operator reads the message, who then learns the cause too */
  constructor(cause: unknown, address?: string) {
    const details = address === undefined ? '' : ` ${address}: ${(cause as Error).message.trim().replace(/\s+/g, ' ')}`;
    super(`The event log does not answer. Nothing is lost; try again in a moment.${details}`, { cause });
  }
}

/** Another running server has an older version that can't read these events. Nothing was written. */
export class NotReadableYet extends TransientFault {
  constructor(readonly retryAfterMs: number) {
    super(
      'Another server of this installation has an older version that can’t read this yet. Nothing was recorded. ' +
        'Try again when all servers are updated.',
    );
  }
}

/** Another process has this log open. */
export class LogLocked extends NamedError {
  constructor(path: string) {
    super(`Another process has the log ${path} open. Stop it first, or choose another JOINTLY_DATA_DIR.`);
  }
}

/** No log was found, and the caller did not ask for a new one. */
export class LogMissing extends NamedError {
  constructor(place: string) {
    super(`There is no log in ${place}. Name the place where it is, or restore a backup.`);
  }
}

/** SQLite can't read all of the log's file. */
export class LogDamaged extends NamedError {
  constructor(path: string, why: string, cause?: unknown) {
    super(`The log ${path} is damaged (${why}). Move its directory away and restore a backup.`, { cause });
  }
}

/** The disk or the operating system denies access to a file of the log. */
export class LogUnusable extends NamedError {
  constructor(path: string, cause: unknown, whatToDo: string) {
    super(`${path} can't be used: ${(cause as Error).message}. ${whatToDo}.`, { cause });
  }
}

/** The log would be on a disk of another machine. */
export class LogOnNetworkDisk extends NamedError {
  constructor(directory: string, kind: string) {
    super(
      `The log ${directory} is on a network disk (${kind}), which can damage it. Stop every server, copy the whole data ` +
        'directory to a disk of this machine, and set JOINTLY_DATA_DIR to the copy.',
    );
  }
}

/** The log was written in real time and is opened with a clock that a demo or a test sets, or the other way round. */
export class ClockMismatch extends NamedError {
  constructor(path: string, logClock: string, wantedClock: string) {
    super(
      `The log ${path} keeps ${logClock} time and can't be opened with a ${wantedClock} clock. Set JOINTLY_CLOCK=${logClock}, or choose another log.`,
    );
  }
}

/**
 * An append contradicts itself: its revisions do not follow each other, or an event belongs to another stream. This is
 * a fault in the program.
 */
export class InvalidAppend extends NamedError {
  constructor(stream: StreamId, why: string) {
    super(`The append to ${stream} is not valid: ${why}.`);
  }
}

/** The log is closed. Nothing is written until it is opened again. */
export class LogStopped extends TransientFault {
  constructor(why: string, cause?: unknown) {
    super(`The log takes no more events: ${why}. Open it again.`, { cause });
  }
}

/** The log was written by a build that uses another format. */
export class UnknownLogFormat extends NamedError {
  constructor(path: string, logFormat: number, buildFormat: number) {
    super(
      `The log ${path} has format ${logFormat}; this build knows ${buildFormat}. Run the build that wrote it, or a newer one.`,
    );
  }
}

/** A development version wrote the log, before the first release. */
export class UnreleasedLog extends NamedError {
  constructor(path: string) {
    super(
      `The log ${path} was written by a development version before the first release, and this version can't read it. ` +
        'Start the version that wrote it, or choose another JOINTLY_DATA_DIR.',
    );
  }
}
