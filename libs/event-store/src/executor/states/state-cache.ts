import { LRUCache } from 'lru-cache';
import type { StreamId } from '@jointly/kernel';

/** The most bytes of states in one thread. */
const defaultMaxBytes = 250_000_000;

/**
 * Caches the folded states of streams. Most streams, such as that of a purchase, are needed for some weeks and never
 * again. They must not fill the memory when a log of many years is read. So the cache has two parts. A state first gets
 * into the small part, which has 10% of the room. It gets into the large part if it was dropped from the small one and
 * is needed again, or if it is so heavy that folding it twice would take too long.
 */
export class StateCache<Folded extends object> {
  private readonly smallPart: LRUCache<StreamId, Folded>;
  private readonly largePart: LRUCache<StreamId, Folded>;
  /** The names of the streams that were dropped from the small part. They may take another 1% of the room. */
  private readonly droppedStreams: LRUCache<StreamId, true>;

  constructor(private readonly maxBytes = defaultMaxBytes) {
    this.droppedStreams = new LRUCache({
      maxSize: Math.ceil(maxBytes / 100),
      sizeCalculation: (_, stream) => stream.length,
    });
    this.largePart = new LRUCache({ maxSize: Math.ceil(maxBytes * 0.9) });
    this.smallPart = new LRUCache({
      maxSize: Math.ceil(maxBytes * 0.1),
      dispose: (_folded, stream, reason) => {
        if (reason === 'evict') this.droppedStreams.set(stream, true);
      },
    });
  }

  get(stream: StreamId): Folded | undefined {
    return this.smallPart.get(stream) ?? this.largePart.get(stream);
  }

  set(stream: StreamId, folded: Folded, bytes: number): void {
    this.delete(stream);
    // With the default size, a state is heavy above 500 kB.
    const isHeavy = bytes > this.maxBytes / 500;
    const deservesLargePart = isHeavy || this.wasDropped(stream);
    const part = deservesLargePart ? this.largePart : this.smallPart;
    // A single state counts as a tenth of the cache at most, so that even the heaviest one is kept.
    const countedBytes = Math.min(bytes, this.maxBytes / 10);
    part.set(stream, folded, { size: Math.ceil(countedBytes) });
  }

  delete(stream: StreamId): void {
    this.smallPart.delete(stream);
    this.largePart.delete(stream);
  }

  private wasDropped(stream: StreamId): boolean {
    // Unlike `has`, `get` counts as a use, so the name is remembered for longer.
    return this.droppedStreams.get(stream) === true;
  }
}
