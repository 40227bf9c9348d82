import type { EventFeed, EventStore, SequenceReader } from '@jointly/event-store';

/** One open log, as its writer and as its readers see it. */
export interface OpenLog {
  readonly store: EventStore & SequenceReader;
  readonly feed: EventFeed & SequenceReader;
  /** Closes it and removes what it left. */
  dispose(): Promise<void>;
}

/** What only some adapters can do. The contract skips these tests for the others. */
export interface Capabilities {
  /** Closes a log and opens the same one again. */
  readonly reopen?: (log: OpenLog) => Promise<OpenLog>;
  /**
   * Whether the store checks each event id against the whole log. Other stores compare ids only at the revisions that
   * the append was meant for. With them, the executor recognises a late repeat of a command from the stream's state.
   */
  readonly idsAreUnique?: boolean;
}
