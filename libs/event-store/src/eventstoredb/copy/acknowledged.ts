import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import type { StreamId } from '@jointly/kernel';
import type { Position } from '../../port';

/**
 * Limits how many acknowledged events are remembered. If the local copy of the log is further behind, the oldest
 * events are forgotten. Gaps among those are left to `compareWithServer`, which compares the copy with the server.
 */
const maxRemembered = 100_000;

/** An acknowledged event that the copy must hold once it has reached `position`. */
export interface ExpectedEvent {
  readonly stream: StreamId;
  readonly revision: number;
  readonly position: Position;
}

/**
 * Remembers the events that the server has acknowledged and the local copy of the log does not hold yet. A faulty
 * server may leave an event out of its feed. Without this list, the gap would be noticed only when a later event of the
 * same stream arrives.
 */
export class Acknowledged {
  private readonly events = new Set<ExpectedEvent>();
  private readonly pendingAppends = new Set<Promise<unknown>>();

  add(expected: ExpectedEvent): void {
    this.events.add(expected);
    if (this.events.size <= maxRemembered) return;
    const olderHalf = [...this.events].slice(0, maxRemembered / 2);
    this.remove(olderHalf);
  }

  /** The events that a copy must hold once it has reached `through`. */
  expectedBy(through: Position): readonly ExpectedEvent[] {
    return [...this.events].filter(({ position }) => position <= through);
  }

  /** Forgets events that the copy holds now. */
  remove(copiedEvents: readonly ExpectedEvent[]): void {
    for (const copiedEvent of copiedEvents) this.events.delete(copiedEvent);
  }

  /** Counts an append as pending until its acknowledged event is noted. */
  async trackAppend<Answer>(append: Promise<Answer>): Promise<Answer> {
    this.pendingAppends.add(append);
    return append.finally(() => this.pendingAppends.delete(append));
  }

  /**
   * Waits until all pending appends are answered, but at most `patience` milliseconds. The feed may deliver
   * later events before an append is answered. Waiting lets the append's event be added to this list first, so that the
   * copy can be checked for that event before later ones are written.
   */
  async pendingAnswers(patience: number): Promise<void> {
    if (this.pendingAppends.size === 0) return;
    const timeoutControl = new AbortController();
    const timeout = sleep(patience, undefined, { signal: timeoutControl.signal }).catch(() => undefined);
    await Promise.race([Promise.allSettled([...this.pendingAppends]), timeout]);
    timeoutControl.abort();
    await nextTurn(); // if this thread was busy, answers may have arrived that were not read yet
  }
}
