// Specifies one command: `given(events).known(lookups).when(Command, data).then(events)`, or `.refuses(code)`.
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

/** The default time of a specification's command. The given events happened an hour earlier. */
export const anHourLater: Instant = later(morning, 3_600_000);

/** The events of other streams, by the name under which the command looks each stream up. */
export type KnownEvents = Readonly<Record<string, readonly GivenEvent[]>>;

/** Gives an event another actor and time, as in `by(treasurer, noon, paymentEntered)`. */
export const by = (actor: PersonId, at: Instant, event: DomainEvent): GivenEvent => ({ ...event, actor, at });

/** Begins a specification with the earlier events of the command's own stream. */
export const given = (...events: readonly GivenEvent[]): Specification => new Specification(events, {});

export class Specification {
  constructor(
    private readonly history: readonly GivenEvent[],
    private readonly others: KnownEvents,
  ) {}

  /** Sets the events of the streams that the command looks up. A stream that is not named is empty. */
  known(others: KnownEvents): Specification {
    return new Specification(this.history, { ...this.others, ...others });
  }

  when<Data, State, Lookups extends Record<string, StreamState>, E extends DomainEvent>(
    typedDefinition: CommandDefinition<Data, State, Lookups, E>,
    data: Data,
    circumstances: Circumstances & { readonly actor?: PersonId; readonly now?: Instant } = {},
  ): Outcome {
    const { actor = coordinator, now = anHourLater, key = '', ...commandCircumstances } = circumstances;
    const definition: AnyCommandDefinition = typedDefinition;
    const world = new World(now);
    const command = world.command(definition, data, actor, {
      key: key + JSON.stringify(data),
      ...commandCircumstances,
    });
    const stream = definition.stream(command);
    addGivenEvents(
      world,
      { itself: stream, ...definition.lookups?.(command) },
      { itself: this.history, ...this.others },
    );
    return new Outcome(world, stream, world.decide(definition, command), this.others);
  }
}

/** Two names may stand for one stream, whose events are added once. */
function addGivenEvents(world: World, streams: Readonly<Record<string, StreamId>>, events: KnownEvents): void {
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

  /** The refusal, or undefined if the command was accepted. */
  get refusal(): Refusal | undefined {
    return this.answer.refusal;
  }

  /** All appended events. Those of overdue deadlines come before those of the command. */
  get events(): readonly DomainEvent[] {
    return this.answer.events.map(({ type, data }) => ({ type, data }));
  }

  /** Returns the stream's state after the command. The caller names its type. */
  state<State>(): State {
    return this.world.state(this.stream);
  }

  /** Expects that the command was accepted, and that exactly these events were appended. */
  then(...events: readonly DomainEvent[]): void {
    expect({ refusal: this.refusal, events: this.events }).toEqual({ refusal: undefined, events });
  }

  /** Expects that the command was refused with this code, and that exactly these events were appended: usually none. */
  refuses(code: string, ...recordedEvents: readonly DomainEvent[]): void {
    expect({ code: this.refusal?.code, events: this.events }).toEqual({ code, events: recordedEvents });
  }

  /** Goes on from here with the next command. */
  get next(): Specification {
    const history = this.world.log.filter(({ stream }) => stream === this.stream);
    const givenEvents = history.map(({ type, data, metadata: { actor }, occurredAt }) =>
      by(actor, occurredAt, { type, data }),
    );
    return new Specification(givenEvents, this.others);
  }
}
