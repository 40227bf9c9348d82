import {
  later,
  type AnyCommandDefinition,
  type CommandDefinition,
  type DomainEvent,
  type Instant,
  type StreamState,
  type PersonId,
  type Refusal,
  type StreamId,
} from '@jointly/kernel';
import { coordinator, morning, World, type Answer, type Circumstances, type GivenEvent } from './world';

/** When commands come, unless a specification says otherwise: what is given happened in the morning. */
export const anHourLater: Instant = later(morning, 3_600_000);

/** What other streams hold, by the name under which the command looks them up. */
export type KnownEvents = Readonly<Record<string, readonly GivenEvent[]>>;

/** Somebody else's event, or one of another time: `by(treasurer, noon, paymentEntered)`. */
export const by = (actor: PersonId, at: Instant, event: DomainEvent): GivenEvent => ({ ...event, actor, at });

/** The stream that a specification is about, as its events tell it. */
export const given = (...events: readonly GivenEvent[]): Specification => new Specification(events, {});

export class Specification {
  constructor(
    private readonly history: readonly GivenEvent[],
    private readonly others: KnownEvents,
  ) {}

  /** What the streams that the command looks up hold; those not named are empty. */
  known(others: KnownEvents): Specification {
    return new Specification(this.history, { ...this.others, ...others });
  }

  when<Data, State, Lookups extends Record<string, StreamState>, E extends DomainEvent>(
    typed: CommandDefinition<Data, State, Lookups, E>,
    data: Data,
    circumstances: Circumstances & { readonly actor?: PersonId; readonly now?: Instant } = {},
  ): Outcome {
    const { actor = coordinator, now = anHourLater, key = '', ...more } = circumstances;
    const definition: AnyCommandDefinition = typed;
    const world = new World(now);
    const command = world.command(definition, data, actor, { key: key + JSON.stringify(data), ...more });
    const stream = definition.stream(command);
    tell(world, { itself: stream, ...definition.lookups?.(command) }, { itself: this.history, ...this.others });
    return new Outcome(world, stream, world.decide(definition, command), this.others);
  }
}

/** Two names may stand for one stream, whose events are added once. */
function tell(world: World, streams: Readonly<Record<string, StreamId>>, events: KnownEvents): void {
  const givenStreams = new Set<StreamId>();
  for (const [name, history] of Object.entries(events)) {
    const stream = streams[name];
    if (!stream) throw new Error(`The command does not look up ${name}.`);
    if (!givenStreams.has(stream)) world.tell(stream, ...history.map((event) => ({ at: morning, ...event })));
    givenStreams.add(stream);
  }
}

/** `then` and `refuses` return nothing: an outcome handed back to the test runner would pass for a promise. */
export class Outcome {
  constructor(
    private readonly world: World,
    private readonly stream: StreamId,
    private readonly answer: Answer,
    private readonly others: KnownEvents,
  ) {}

  /** Why not, where the command was refused. */
  get refusal(): Refusal | undefined {
    return this.answer.refusal;
  }

  /** Everything appended: deadlines found overdue first, then what was decided. */
  get events(): readonly DomainEvent[] {
    return this.answer.events.map(({ type, data }) => ({ type, data }));
  }

  /** The folded state afterwards; the caller knows its type. */
  state<State>(): State {
    return this.world.state(this.stream);
  }

  /** The command was accepted and these events, all of them, were appended. */
  then(...events: readonly DomainEvent[]): void {
    expect({ refusal: this.refusal, events: this.events }).toEqual({ refusal: undefined, events });
  }

  /** The command was refused and left these events, usually none. */
  refuses(code: string, ...left: readonly DomainEvent[]): void {
    expect({ code: this.refusal?.code, events: this.events }).toEqual({ code, events: left });
  }

  /** Goes on from here with the next command. */
  get next(): Specification {
    const history = this.world.log.filter(({ stream }) => stream === this.stream);
    const givenStreams = history.map(({ type, data, metadata: { actor }, occurredAt }) =>
      by(actor, occurredAt, { type, data }),
    );
    return new Specification(givenStreams, this.others);
  }
}
