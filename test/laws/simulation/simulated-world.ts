import { Temporal } from 'temporal-polyfill';
import { aggregateOf, World } from '@jointly/domain/testing';
import { earliest, eventId, instant, latest, nextDue } from '@jointly/kernel';
import type { Command, Instant, RecordedEvent, StreamId } from '@jointly/kernel';

/**
 * An in-memory world whose ids are derived from their causes, as a server's are. So an additional command changes no
 * other id. That matters when two plays are compared, because ids decide who pays the odd cent of a shared cost.
 */
export class SimulatedWorld extends World {
  readonly streams = new Set<StreamId>();
  private readonly counts = new Map<string, number>();

  /** The local midnight at which 2026 ends. */
  get yearEndsAt(): Instant {
    return instant(Temporal.PlainDate.from('2027-01-01').toZonedDateTime(this.timeZone).epochMilliseconds);
  }

  override command(...[definition, data, actor, circumstances = {}]: Parameters<World['command']>): Command {
    const origin = `${circumstances.cause?.eventId ?? this.origin} ${definition.type} ${actor}`;
    return super.command(definition, data, actor, { ...circumstances, key: `${origin} ${this.count(origin)}` });
  }

  /** Names the step from which the next commands come. */
  origin = 'founding';

  /** Moves the clock from deadline to deadline, as the timers of a running server do. */
  passTime(until: Instant): void {
    let due = this.listDue(until);
    while (due.length > 0) {
      const firstDueAt = due.map(({ at }) => at).reduce(earliest);
      this.now = latest(this.now, firstDueAt);
      for (const { stream } of due) this.tick(stream);
      due = this.listDue(until);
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
      const at = deadline && latest(deadline.due, this.findEndOfPause(stream));
      return at && at <= latest(until, this.now) ? [{ stream, at }] : [];
    });
  }

  /** Counts one more use of a name, and returns the number of its earlier uses. */
  private count(name: string): number {
    const before = this.counts.get(name) ?? 0;
    this.counts.set(name, before + 1);
    return before;
  }
}
