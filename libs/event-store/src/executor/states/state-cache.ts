import { LRUCache } from 'lru-cache';
import type { StreamId } from '@jointly/kernel';

/** The most bytes of states in one thread. */
const mostBytes = 250_000_000;

/**
 * Keeps what was folded from streams. Most streams are needed for some weeks and never again, like that of a purchase.
 * They must not fill the memory when a log of many years is read. So a state first gets into a small part of the cache.
 * It moves to the large part if it was dropped and is needed again, or if it is too heavy to be read twice.
 */
export class StateCache<Folded extends object> {
  private readonly small: LRUCache<StreamId, Folded>;
  private readonly large: LRUCache<StreamId, Folded>;
  /** The streams that were dropped from the small part. */
  private readonly dropped: LRUCache<StreamId, true>;

  constructor(private readonly maxBytes = mostBytes) {
    this.dropped = new LRUCache({ maxSize: Math.ceil(maxBytes / 100), sizeCalculation: (_, stream) => stream.length });
    this.large = new LRUCache({ maxSize: Math.ceil(maxBytes * 0.9) });
    this.small = new LRUCache({
      maxSize: Math.ceil(maxBytes * 0.1),
      dispose: (_folded, stream, reason) => void (reason === 'evict' && this.dropped.set(stream, true)),
    });
  }

  get(stream: StreamId): Folded | undefined {
    return this.small.get(stream) ?? this.large.get(stream);
  }

  set(stream: StreamId, folded: Folded, bytes: number): void {
    this.delete(stream);
    const isHeavy = bytes > this.maxBytes / 500;
    const part = isHeavy || this.dropped.get(stream) ? this.large : this.small;
    // A single stream counts for a tenth at most, so that the heaviest one is kept too.
    part.set(stream, folded, { size: Math.ceil(Math.min(bytes, this.maxBytes / 10)) });
  }

  delete(stream: StreamId): void {
    this.small.delete(stream);
    this.large.delete(stream);
  }
}
