const turnMs = 2_000;
/** Another server needs about the time of so many batches to notice its conflict, read, decide and append. */
const batchesPerPause = 5;
const longestPauseMs = 1_500;

/**
 * Lets servers take turns on a busy stream. After a conflict, a server has to read before it appends again, so it would
 * always lose against one that writes without a break. The winner can't see that, and pauses at intervals in any case.
 */
export class WritingTurn {
  private beganAt = 0;
  private lastBatch = { endedAt: -Infinity, tookMs: 0 };
  private pauseMs = 0;

  /** The milliseconds to wait before the next batch. */
  remainingPause(now: number): number {
    const { endedAt } = this.lastBatch;
    const isOver = endedAt - this.beganAt >= turnMs;
    return isOver ? Math.max(0, endedAt + this.pauseMs - now) : 0;
  }

  wrote(beganAt: number, endedAt: number): void {
    const tookMs = endedAt - beganAt;
    const wasOver = this.lastBatch.endedAt - this.beganAt >= turnMs;
    // A single slow batch, as during the election of a leader, does not make the pause longer.
    this.pauseMs = Math.min(batchesPerPause * Math.min(tookMs, this.lastBatch.tookMs), longestPauseMs);
    const hasPaused = beganAt - this.lastBatch.endedAt > this.pauseMs;
    if (wasOver || hasPaused) this.beganAt = beganAt;
    this.lastBatch = { endedAt, tookMs };
  }
}
