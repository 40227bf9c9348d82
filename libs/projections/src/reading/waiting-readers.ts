export interface Wait {
  /** Whether the wait is over. If it throws, the wait ends with that error. */
  readonly isReady: () => boolean;
  /** Makes the error with which the wait ends when its time is over. */
  readonly explainDelay: () => Error;
  readonly withinMs: number;
  /** Ends the wait as if its time were over. */
  readonly signal: AbortSignal | undefined;
}

/** The queries that wait for projections to catch up. */
export class WaitingReaders {
  private readonly checks = new Set<() => void>();

  get isEmpty(): boolean {
    return this.checks.size === 0;
  }

  add({ isReady, explainDelay, withinMs, signal }: Wait): Promise<void> {
    return new Promise((resolve, reject) => {
      const end = (error?: Error): void => {
        clearTimeout(timer);
        signal?.removeEventListener('abort', giveUp);
        this.checks.delete(check);
        if (error) reject(error);
        else resolve();
      };
      const check = (): void => {
        try {
          if (isReady()) end();
        } catch (error) {
          end(error as Error);
        }
      };
      const giveUp = (): void => end(explainDelay());
      const timer = setTimeout(giveUp, withinMs);
      signal?.addEventListener('abort', giveUp);
      this.checks.add(check);
    });
  }

  /** Ends the waits that are over. */
  checkAll(): void {
    for (const check of this.checks) check();
  }
}
