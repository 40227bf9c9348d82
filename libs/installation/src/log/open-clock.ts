import { latest, type Instant } from '@jointly/kernel';
import { upToHead, type EventFeed } from '@jointly/event-store';
import { ControlledClock } from '@jointly/processes';
import type { InstallationSettings } from '../settings';
import { TrustedClock } from './trusted-clock';

/**
 * Opens the clock of the log. A controlled clock continues at the time of the last event.
 * @param ahead the milliseconds by which this machine's clock is ahead of that of the log's server
 * @throws ClockInDoubt
 */
export async function openClock(
  { clock, clockStart, clockConfirmed }: InstallationSettings,
  feed: EventFeed,
  ahead?: () => number,
): Promise<TrustedClock | ControlledClock> {
  const last = await lastRecordedAt(feed);
  if (clock === 'wall') return trustClock(last, clockConfirmed, ahead);
  return new ControlledClock(last ? latest(last, clockStart as Instant) : (clockStart as Instant));
}

/** Compares real time with the last event's time and with the day that the operator confirmed. @throws ClockInDoubt */
export function trustClock(last: Instant | undefined, confirmed?: string, ahead?: () => number): TrustedClock {
  // An empty log has no time to compare with.
  if (!last) return new TrustedClock([], ahead);
  const knownTimes = confirmed ? [last, confirmed as Instant] : [last];
  return new TrustedClock(knownTimes, ahead);
}

async function lastRecordedAt(feed: EventFeed): Promise<Instant | undefined> {
  const head = await feed.head();
  if (head === 0n) return undefined;
  // Reads only what follows the position before the end: the last event.
  for await (const { events } of upToHead(feed, head - 1n)) {
    const last = events.at(-1);
    if (last) return last.recordedAt;
  }
  return undefined;
}
