import { orThrow, type StoredEvent, type StreamId } from '@jointly/kernel';
import type { Parked, ProcessDatabase } from './process-database';

/** Keeps the streams in which an event could not be handled. Their later events wait in order; other streams go on. */
export class Parking {
  private readonly streams = new Map<StreamId, Parked[]>();

  constructor(
    private readonly process: string,
    private readonly database: ProcessDatabase,
  ) {
    for (const parked of database.parked(process)) this.add(parked);
  }

  /** Why the first event of the first parked stream could not be handled. It is undefined if nothing is parked. */
  get reason(): string | undefined {
    const [firstStream] = this.streams.values();
    return firstStream?.[0]?.error;
  }

  has(stream: StreamId): boolean {
    return this.streams.has(stream);
  }

  /** The waiting events, one list per stream. */
  get all(): readonly (readonly Parked[])[] {
    return [...this.streams.values()];
  }

  park(event: StoredEvent, error: string): void {
    this.add({ id: this.database.park(this.process, event, error), event, error });
  }

  /** Removes an event that was handled after all. */
  release({ id, event: { stream } }: Parked): void {
    this.database.unpark(id);
    const parkedEvents = orThrow(this.streams.get(stream), 'the parked events of a stream');
    const remaining = parkedEvents.filter((parked) => parked.id !== id);
    if (remaining.length > 0) this.streams.set(stream, remaining);
    else this.streams.delete(stream);
  }

  /** Forgets everything, since the log is read from its beginning again. */
  clear(): void {
    for (const parked of this.all.flat()) this.release(parked);
  }

  private add(parked: Parked): void {
    const { stream } = parked.event;
    this.streams.set(stream, [...(this.streams.get(stream) ?? []), parked]);
  }
}
