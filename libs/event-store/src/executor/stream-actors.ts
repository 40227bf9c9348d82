import type { StreamId } from '@jointly/kernel';
import { StateCache } from './states/state-cache';
import type { StreamActor } from './stream-actor';

/**
 * One actor for each stream. Idle ones are kept as long as there is room for them. An actor with work is never dropped,
 * since a second one for the same stream would miss the events that the first appends.
 */
export class StreamActors {
  private readonly idle: StateCache<StreamActor>;
  private readonly working = new Map<StreamId, StreamActor>();

  constructor(
    private readonly make: (stream: StreamId, onIdle: () => void) => StreamActor,
    maxBytes?: number,
  ) {
    this.idle = new StateCache(maxBytes);
  }

  get(stream: StreamId): StreamActor {
    const known = this.working.get(stream) ?? this.idle.get(stream);
    if (known) return known;
    const actor = this.make(stream, () => this.makeIdle(stream));
    this.keepIdle(actor);
    return actor;
  }

  /** Must be called before an actor gets work. */
  actorWithWork(stream: StreamId): StreamActor {
    const actor = this.get(stream);
    this.working.set(stream, actor);
    this.idle.delete(stream);
    return actor;
  }

  /** Must be called after an idle actor has read events, since its state may have become heavier. */
  updateWeight(actor: StreamActor): void {
    if (this.idle.get(actor.stream) === actor) this.keepIdle(actor);
  }

  private keepIdle(actor: StreamActor): void {
    this.idle.set(actor.stream, actor, actor.folded.weight);
  }

  private makeIdle(stream: StreamId): void {
    const actor = this.working.get(stream);
    if (!actor) return;
    this.working.delete(stream);
    this.keepIdle(actor);
  }
}
