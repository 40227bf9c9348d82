import { LRUCache } from 'lru-cache';
import { upToEntries, type EventId } from '@jointly/kernel';
import { ChangeSignal, type EventFeed, type EventStore } from '@jointly/event-store';

/** The milliseconds that other servers have to carry out what follows from their own events. */
const patience = 3_000;
const maxOwnEvents = 10_000;

/**
 * Lets each server on a log carry out what follows from the events that it wrote itself. Processes that read the
 * returned feed get the events of other servers some seconds later. By then nothing is left to do, or the other server has
 * ended and this one takes over.
 */
export function ownFirst(store: EventStore, feed: EventFeed, now = Date.now): { store: EventStore; feed: EventFeed } {
  const ownEvents = new LRUCache<EventId, true>(upToEntries(maxOwnEvents));
  const ownAppends = new ChangeSignal();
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
          const last = batch.events.at(-1);
          const canWait = last && batch.caughtUp && !batch.events.some(({ eventId }) => ownEvents.has(eventId));
          const age = last ? Math.max(0, now() - Date.parse(last.recordedAt)) : 0;
          // An event that this server writes now comes after this batch and must not be delayed. So it ends the wait.
          if (canWait && age < patience) await ownAppends.waitForChange(options.signal, patience - age);
          yield batch;
        }
      },
    },
  };
}
