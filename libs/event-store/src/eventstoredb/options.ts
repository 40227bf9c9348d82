// The settings for a log in EventStoreDB.
import type { ClockKind, KeyRecord, KeyRecords, StoredEvent } from '@jointly/kernel';
import type { EventFeed } from '../port';
import type { LogStatus } from '../status';

export interface EventStoreDbOptions {
  /** `esdb://…` or `kurrentdb://…`. With TLS it contains user and password. */
  readonly url: string;
  /**
   * The clock of a new log; it can't be changed later. Without it no log is created, and an existing one is opened as
   * it is.
   */
  readonly clock?: ClockKind | undefined;
  /** Whether a log must exist, so that a missing one is not replaced by a new one. */
  readonly mustExist?: boolean;
  /** Called before anything is written for a new log. It returns an error if there are signs of an earlier log. */
  readonly objectToNewLog?: () => Promise<Error | undefined>;
  /** Whether opening fails if the copy differs from the server. Otherwise the copy is moved aside and made again. */
  readonly keepsCopy?: boolean;
  /**
   * Whether the server was restored from a backup. Earlier positions are then invalid, and the log has to record it.
   */
  readonly restored?: boolean;
  /** The directory of this process's copy of the log, from which it reads. */
  readonly directory: string;
  /** A prefix for all streams on the server, for several logs in one database: letters, digits and a dot. */
  readonly namespace?: string;
  /** The number of appends that may wait for an answer. */
  readonly queueLimit?: number;
  /** The milliseconds for which the server may be silent during a call. */
  readonly callTimeout?: number;
  /** The milliseconds during which a command or a query is repeated while the server does not answer. */
  readonly patience?: number;
  /** The milliseconds for which a node that has started may deny the user access. Opening the log waits that long. */
  readonly accessPatience?: number;
  /** The milliseconds of silence after which the feed checks whether it misses events. */
  readonly quiet?: number;
  /**
   * Opens the encryption keys for personal data, which are kept beside the log. It is called before the log is created
   * or read.
   * @param isNew whether the log is about to be created
   * @returns the receiver of keys that other servers make later; it gets each key before any event that needs the key
   */
  readonly openKeys?: (records: KeyRecords, isNew: boolean) => Promise<KeyTaker>;
  /**
   * The event types that this server reads, such as `DemandRegistered.v1`. While this server runs, it keeps other
   * servers from introducing types that are not in the list. Programs that copy a whole log leave it out, and write any
   * type.
   */
  readonly eventTypes?: readonly string[] | undefined;
  /** Lists the further event types that a server must know to understand this event. */
  readonly listImpliedTypes?: (event: StoredEvent) => readonly string[];
  /**
   * The milliseconds for which a new event type is only proposed. It is not written if a running server that can't read
   * it rejects it in this time.
   */
  readonly typesPatience?: number;
  /** Called before this process's copy of the log is opened. A new server can then take over an existing copy. */
  readonly beforeCopy?: (log: Pick<EventFeed, 'identity' | 'eventAt'>) => Promise<void>;
  /** Called whenever the status of the copy changes. */
  readonly onStatus?: (status: LogStatus) => void;
  /** Called with advice when a command or a query has failed because the server kept denying the user access. */
  readonly onDenied?: (advice: string) => void;
  /** Called when the copy was repaired, for the server's log output. */
  readonly onMended?: (repair: string) => void;
}

export interface KeyTaker {
  take(keys: readonly KeyRecord[]): void;
}

export const defaults = {
  namespace: '',
  queueLimit: 10_000,
  callTimeout: 5_000,
  patience: 15_000,
  accessPatience: 45_000,
  quiet: 10_000,
  eventTypes: undefined,
  listImpliedTypes: (): readonly string[] => [],
  typesPatience: 10_000,
  restored: false,
  mustExist: false,
  objectToNewLog: (): Promise<Error | undefined> => Promise.resolve(undefined),
  keepsCopy: false,
  openKeys: () => Promise.resolve({ take: () => undefined }),
  beforeCopy: () => Promise.resolve(),
  onStatus: () => undefined,
  onDenied: () => undefined,
  onMended: () => undefined,
};
