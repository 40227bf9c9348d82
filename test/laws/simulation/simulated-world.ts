import { aggregateOf, World } from '@jointly/domain/testing';
import { earliest, eventId, latest, nextDue } from '@jointly/kernel';
import type { Command, Instant, RecordedEvent, StreamId } from '@jointly/kernel';

/**
 * A world whose ids follow from their causes, as a server's do. So one more command leaves all other ids as they are,
 * and with them the ties in sharing a cost.
 */
export class SimulatedWorld extends World {
  readonly streams = new Set<StreamId>();
  private readonly counts = new Map<string, number>();

  override command(...[definition, data, actor, circumstances = {}]: Parameters<World['command']>): Command {
    const origin = `${circumstances.cause?.eventId ?? this.origin} ${definition.type} ${actor}`;
    return super.command(definition, data, actor, { ...circumstances, key: `${origin} ${this.count(origin)}` });
  }

  /** Names the step from which the next commands come. */
  origin = 'founding';

  /** Moves the clock from deadline to deadline, as the timers of a running server do. */
  passTime(until: Instant): void {
    for (let due = this.listDue(until); due.length > 0; due = this.listDue(until)) {
      this.now = latest(this.now, due.map(({ at }) => at).reduce(earliest));
      for (const { stream } of due) this.tick(stream);
    }
    this.now = latest(this.now, until);
  }

  /** A server's processes take the events in the order of the log. So a voided bill is reversed before the next is posted. */
  protected override settle(events: readonly RecordedEvent[]): void {
    const queue = [...events];
    for (const event of queue) this.carryOut(event, (next) => queue.push(...next));
  }

  protected override keep(event: RecordedEvent): RecordedEvent {
    const { commandId } = event.metadata;
    this.streams.add(event.stream);
    return super.keep(commandId ? { ...event, eventId: eventId(commandId, this.count(commandId)) } : event);
  }

  private listDue(until: Instant) {
    return [...this.streams].flatMap((stream) => {
      const deadline = nextDue(aggregateOf(stream), this.state(stream), until);
      return deadline ? [{ stream, at: deadline.due }] : [];
    });
  }

  /** How often the name was counted before. */
  private count(name: string): number {
    const before = this.counts.get(name) ?? 0;
    this.counts.set(name, before + 1);
    return before;
  }
}
