import { NamedError, type StreamId } from '@jointly/kernel/without-schemas';
import { isTransient } from '../transient-fault';

/** The address of an EventStoreDB server is unusable. The message never contains a password. */
export class InvalidEventStoreUrl extends NamedError {
  constructor(readonly why: string) {
    super(`JOINTLY_EVENT_STORE_URL can't be used: ${why}.`);
  }
}

/** The server did not answer, or not within the call's time limit. The call may or may not have had its effect. */
export class CallFailed extends NamedError {
  constructor(call: string, why: string) {
    super(`EventStoreDB gave no answer to ${call}: ${why}`);
  }
}

export const missingRights =
  'EventStoreDB denies the user of JOINTLY_EVENT_STORE_URL access. A node does this for some seconds after its start. ' +
  'If it goes on, make sure that the user may read $all and may read and write the streams of the log.';

/** The server denied the user a call. It may allow it in a moment, so this counts as a call without an answer. */
export class CallDenied extends CallFailed {}

export const stillStarting = 'EventStoreDB is still starting.';

/** The server denied a call soon after an outage, as a node does until it has read its rules. */
export class NodeStarting extends CallFailed {}

/**
 * The server refused a call, and would refuse it again: the password is wrong, a stream was deleted, or an event is
 * not ours. It is also thrown if the server still denies the user access when the time for opening the log is over.
 */
export class LogRefused extends NamedError {
  constructor(call: string, why: string) {
    super(`EventStoreDB could not be asked to ${call}, and asking again won't help: ${why}`);
  }
}

/** A stream of ours contains an event that this system did not write. */
export class ForeignEvent extends NamedError {
  constructor(stream: string, revision: bigint, why: string) {
    super(`Event ${revision} of ${stream} is not one of this log: ${why}. Give the log a database of its own.`);
  }
}

/** The feed left an event out. It is read again from the last position at which it was complete. */
export class FeedSkipped extends NamedError {
  /** @param actual the revision that arrived instead; undefined when no event of the stream did */
  constructor(stream: StreamId, due: number, actual: number | undefined) {
    super(
      actual === undefined
        ? `The feed went past revision ${due} of ${stream}, which is in the log, and did not give it.`
        : `The feed gave revision ${actual} of ${stream} where ${due} was due.`,
    );
  }
}

/**
 * This machine's copy of the log differs from the log on the EventStoreDB server. Wrong data may have been read from
 * it, so it must be made again.
 */
export class CopyDamaged extends NamedError {
  constructor(why: string) {
    super(
      `The copy of the event log is damaged: ${why}. Stop this server, move log-copy/, read/ and processes.db ` +
        'out of its data directory, and start it again: all three are made anew.',
    );
  }
}

/** The events of an association that are only in the copy. `from` is the sequence number of the first one. */
export interface LostEvents {
  readonly association: string;
  readonly from: number;
  readonly count: number;
}

/** The server no longer has events that this process has seen. The copy may be the only place that still has them. */
export class EventsLost extends NamedError {
  constructor(readonly lost: readonly LostEvents[]) {
    const total = lost.reduce((sum, { count }) => sum + count, 0);
    const places = lost.map(({ association, from }) => `${association} from event ${from}`).join(', ');
    const eventsAre = total === 1 ? '1 event is' : `${total} events are`;
    const inCopy =
      total === 0
        ? 'It lacks events that this server has seen. They are not in this server’s copy of the log either'
        : `${eventsAre} only in this server’s copy of the log: ${places}`;
    super(
      `The database may have been restored from a backup. ${inCopy}. This server takes no commands. ` +
        'Keep log-copy/, and follow “After a restore” in docs/operations/eventstoredb.md.',
    );
  }
}

/** The copy of the log has stopped. Nothing more can be read from it until its fault is mended. */
export class CopyStopped extends NamedError {
  constructor(why: string) {
    super(`The copy of the event log has stopped: ${why}`);
  }
}

/** The copy's file could not be written, usually because the disk is full. It may work later. */
export class CopyNotWritten extends NamedError {
  /** Whether trying again is useless. */
  readonly final: boolean;

  /** @param cause the error of SQLite */
  constructor(cause: Error) {
    super(`The copy of the event log can't be written: ${cause.message}. See to the disk under log-copy.`, { cause });

    this.final = !isTransient(cause);
  }
}

/** The directory holds a real log. A copy may be deleted, but this log must not be. */
export class NotACopy extends NamedError {
  constructor(directory: string) {
    super(`${directory} holds a log of its own, not a copy of one. Choose another directory for the copy.`);
  }
}

/** A connection string without user and password, as logs and messages show it. */
export const redactUrl = (url: string): string => url.replace(/^([a-z+]*:\/*)?.*@/is, '$1***@');
