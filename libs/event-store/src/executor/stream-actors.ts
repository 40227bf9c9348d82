import type { StreamId } from '@jointly/kernel';
import { StateCache } from './states/state-cache';
import type { StreamActor } from './stream-actor';

/**
 * Keeps one `StreamActor` for each stream: the stream's queue of commands, with its state in memory. Idle actors are
 * kept as long as there is room for them. An actor with work is never dropped, since a second one for the same stream
 * would miss the events that the first appends.
 */
export class StreamActors {
  private readonly idleActors: StateCache<StreamActor>;
  private readonly workingActors = new Map<StreamId, StreamActor>();

  constructor(
    private readonly createActor: (stream: StreamId, onIdle: () => void) => StreamActor,
    maxBytes?: number,
  ) {
    this.idleActors = new StateCache(maxBytes);
  }

  find(stream: StreamId): StreamActor | undefined {
    return this.workingActors.get(stream) ?? this.idleActors.get(stream);
  }

  getOrCreate(stream: StreamId): StreamActor {
    const existingActor = this.find(stream);
    if (existingActor) return existingActor;
    const actor = this.createActor(stream, () => this.release(stream));
    this.cacheAsIdle(actor);
    return actor;
  }

  /** Returns the stream's actor, and keeps it until its queue is empty again. Submit tasks only to such an actor. */
  reserveForWork(stream: StreamId): StreamActor {
    const actor = this.getOrCreate(stream);
    this.workingActors.set(stream, actor);
    this.idleActors.delete(stream);
    return actor;
  }

  /** Call this after an idle actor has read events, since its state may take more memory then. */
  updateWeight(actor: StreamActor): void {
    if (this.idleActors.get(actor.stream) === actor) this.cacheAsIdle(actor);
  }

  private cacheAsIdle(actor: StreamActor): void {
    this.idleActors.set(actor.stream, actor, actor.folded.weight);
  }

  /** Moves an actor whose queue is empty to the cache, which may drop it. */
  private release(stream: StreamId): void {
    const actor = this.workingActors.get(stream);
    if (!actor) return;
    this.workingActors.delete(stream);
    this.cacheAsIdle(actor);
  }
}
