import { latest, type Instant } from '@jointly/kernel';
import { upToHead, type EventFeed } from '@jointly/event-store';
import { ControlledClock } from '@jointly/processes';
import type { InstallationSettings } from '../settings';
import { TrustedClock } from './trusted-clock';

/**
 * Opens the clock that dates new events. The wall clock is real time. A controlled clock is set by hand, and continues
 * at the time of the last event, or at `clockStart` if that is later.
 * @param ahead the milliseconds by which this machine's clock is ahead of that of the log's server
 * @throws ClockInDoubt
 */
export async function openClock(
  { clock, clockStart, clockConfirmed }: InstallationSettings,
  feed: EventFeed,
  ahead?: () => number,
): Promise<TrustedClock | ControlledClock> {
  const lastEventTime = await lastRecordedAt(feed);
  if (clock === 'wall') return trustClock(lastEventTime, clockConfirmed, ahead);
  const earliestStart = clockStart as Instant;
  const start = lastEventTime ? latest(lastEventTime, earliestStart) : earliestStart;
  return new ControlledClock(start);
}

/**
 * Returns the machine's clock, after checking that it is plausible. Its time must be near that of the last event, or
 * near a day that the operator has confirmed.
 * @throws ClockInDoubt
 */
export function trustClock(
  lastEventTime: Instant | undefined,
  confirmedDay?: string,
  ahead?: () => number,
): TrustedClock {
  // An empty log has no time to compare with.
  if (!lastEventTime) return new TrustedClock([], ahead);
  const knownTimes = confirmedDay ? [lastEventTime, confirmedDay as Instant] : [lastEventTime];
  return new TrustedClock(knownTimes, ahead);
}

export async function lastRecordedAt(feed: EventFeed): Promise<Instant | undefined> {
  const head = await feed.head();
  if (head === 0n) return undefined;
  // Reads only what follows the position before the end: the last event.
  for await (const { events } of upToHead(feed, head - 1n)) {
    const lastEvent = events.at(-1);
    if (lastEvent) return lastEvent.recordedAt;
  }
  return undefined;
}
