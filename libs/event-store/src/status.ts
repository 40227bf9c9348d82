/** The status of something that runs by itself, as the health page shows it. */
export interface Status {
  /**
   * `catching-up` until it has reached the end of the log, then `running`; `retrying` while a fault that may end by
   * itself prevents progress; `stopped` when trying again is useless.
   */
  readonly state: 'running' | 'catching-up' | 'retrying' | 'stopped';
  /** What prevents progress, in one sentence. */
  readonly error?: string;
}

/** The status of the embedded log, or of the copy of a log on a server. */
export interface LogStatus extends Status {
  /** When it last made progress or confirmed that it was complete, in milliseconds since 1970. */
  readonly progressAt: number;
  /** The number of attempts in a row without progress. */
  readonly failedAttempts: number;
  /** Set while a copy is stopped because the database lacks its events. It continues if they come back. */
  readonly mayContinue?: true;
}
