import { LRUCache } from 'lru-cache';
import { upToEntries, type EventId } from '@jointly/kernel';
import { ChangeSignal, type EventFeed, type EventStore, type FeedBatch } from '@jointly/event-store';

/** The milliseconds that other servers have to carry out what follows from their own events. */
const headStartMs = 3_000;
const maxOwnEvents = 10_000;

/**
 * When several servers share a log, this lets each be the first to carry out the consequences of its own events. The
 * returned store notes which events this server writes. The returned feed holds those of other servers back for some
 * seconds. By then nothing is left to do, or the other server has ended and this one takes over.
 */
export function ownFirst(store: EventStore, feed: EventFeed, now = Date.now): { store: EventStore; feed: EventFeed } {
  const ownEvents = new LRUCache<EventId, true>(upToEntries(maxOwnEvents));
  const ownAppends = new ChangeSignal();
  /** Returns how long to hold a batch back. That is 0 unless it is at the end of the log and has no own event. */
  const calculateDelay = ({ events, caughtUp }: FeedBatch): number => {
    const last = events.at(-1);
    if (!last || !caughtUp || events.some(({ eventId }) => ownEvents.has(eventId))) return 0;
    const ageMs = Math.max(0, now() - Date.parse(last.recordedAt));
    return Math.max(0, headStartMs - ageMs);
  };
  return {
    store: {
      ...store,
      append(append) {
        for (const { eventId } of append.events) ownEvents.set(eventId, true);
        ownAppends.notify();
        return store.append(append);
      },
    },
    feed: {
      identity: feed.identity,
      head: () => feed.head(),
      eventAt: (position) => feed.eventAt(position),
      readStream: (...place) => feed.readStream(...place),
      close: () => feed.close(),
      async *subscribe(options) {
        for await (const batch of feed.subscribe(options)) {
          const delayMs = calculateDelay(batch);
          // An event that this server writes now comes after this batch and must not be delayed. So it ends the wait.
          if (delayMs > 0) await ownAppends.waitForChange(options.signal, delayMs);
          yield batch;
        }
      },
    },
  };
}
