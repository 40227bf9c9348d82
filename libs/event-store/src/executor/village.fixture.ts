import { EventRegistry, instant, type Instant, type PersonId, type StoredEvent } from '@jointly/kernel';
import { openMemoryEventStore } from '../testing/memory-event-store';
import type { Append, EventStore } from '../port';
import { CommandExecutor } from './executor';
import { jar, jarEvents, jarStream, plainSealer, shelf, village } from './jar.fixture';

export const amina = 'amina' as PersonId;
const registry = new EventRegistry(jarEvents);

/**
 * A log in memory for jars that hold `limit` coins each, and for a shelf. `at` sets its clock. `node` makes an executor
 * on the log, or on a store that wraps it.
 */
export function openVillageLog({ limit = 1_000, now = '2026-05-01T00:00:00Z' } = {}) {
  const store = openMemoryEventStore({ clock: 'controlled' });
  let time = instant(now);
  const clock = { kind: 'controlled' as const, now: (): Instant => time };
  const node = (usedStore: EventStore = store): CommandExecutor =>
    new CommandExecutor({ store: usedStore, registry, aggregates: [jar(limit), shelf], sealer: plainSealer, clock });
  const events = async (stream = jarStream('a')): Promise<StoredEvent[]> => {
    const storedEvents: StoredEvent[] = [];
    for await (const page of store.readStream(stream)) storedEvents.push(...page);
    return storedEvents;
  };
  return { store, node, events, at: (value: string) => (time = instant(value)) };
}

/** The command to put a coin into a jar. `key` is its idempotency key. */
export const coin = (
  key: string,
  value = 1,
  options: { jar?: string; actor?: PersonId; occurredAt?: Instant } = {},
) => {
  const { jar: id = 'a', actor = amina, ...rest } = options;
  return { type: 'AddCoin', association: village, actor, idempotencyKey: key, data: { jar: id, value }, ...rest };
};

/** A store that calls `append` instead of the real append, which `append` gets as `next`. */
export const flaky = (
  store: EventStore,
  append: (next: EventStore['append'], request: Append) => ReturnType<EventStore['append']>,
): EventStore => ({ ...bound(store), append: (request) => append((r) => store.append(r), request) });
/** The same store as a plain object, so that a test can replace single methods. */
export const bound = (store: EventStore): EventStore => ({
  identity: store.identity,
  // So an executor reads new events before each command, as on a log that others write to.
  soleWriter: false,
  append: (request) => store.append(request),
  readStream: (...args) => store.readStream(...args),
  head: () => store.head(),
  status: () => store.status(),
  close: () => store.close(),
});
