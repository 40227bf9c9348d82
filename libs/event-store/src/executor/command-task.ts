import {
  decideByServerClock,
  ifSet,
  LookupsMissing,
  orThrow,
  unlessLookupsAreMissing,
  withFurther,
  withSentInput,
  type AnyCommandDefinition,
  type Clock,
  type Command,
  type Instant,
  type JsonObject,
  type Refusal,
  type StoredEvent,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import type { Position, StreamReader } from '../port';
import type { PendingState } from './pending-state';
import { decideLater, type Task } from './stream-actor';

/** The result of deciding a command. `revision` and `state` are those of the stream after the command. */
export interface Answer {
  readonly revision: number;
  /** Whether the command was sent before. The answer then has the first revision and refusal, and no events. */
  readonly repeated: boolean;
  readonly refusal?: Refusal;
  readonly events: readonly StoredEvent[];
  readonly state: unknown;
  /** Only for a repeated command: the keyed hash of the input that it had the first time. */
  readonly firstFingerprint?: string;
}

/** Loads the state of a stream, at the revision `atLeast` or a later one. */
export type LoadStream = (log: StreamReader, stream: StreamId, atLeast?: number) => Promise<StreamState>;

/** A command in the queue of its stream. It loads the other streams that the command looks up, and decides it. */
export class CommandTask implements Task<Answer> {
  /** The states of the looked-up streams, by the names that the command's definition gives them. */
  private known: Record<string, StreamState> = {};
  /** The streams that a rule asked for during an earlier attempt to decide, beside the declared lookups. */
  readonly furtherStreams = new Set<StreamId>();
  private areDeadlinesPaused = false;

  /** @param input the command's input as canonical JSON, whose hash is recorded to recognise a repeat */
  constructor(
    private readonly definition: AnyCommandDefinition,
    readonly command: Command<JsonObject>,
    readonly input: string,
    private readonly clock: Clock,
    private readonly loadStream: LoadStream,
    private readonly findPause: (log: StreamReader) => Promise<Instant | undefined>,
    readonly asOf: Position | undefined,
  ) {}

  /** Loads the other streams that the decision needs into `known`. It is called before each attempt to decide. */
  async prepare(log: StreamReader): Promise<void> {
    const { definition, command } = this;
    const { association, data, cause } = command;
    // Some lookups follow from the command. Others follow from the state of the stream that it is decided on.
    let streamsNamedByState: Readonly<Record<string, StreamId>> = {};
    if (definition.lookupsOf) {
      const { state } = await this.loadStream(log, definition.stream(command));
      streamsNamedByState = definition.lookupsOf(state, association, data);
    }
    const lookups = Object.entries<StreamId>({ ...definition.lookups?.(command), ...streamsNamedByState });

    // The event that caused the command may be newer than what this process has read.
    const leastRevision = (stream: StreamId) => (stream === cause?.stream ? cause.revision : undefined);
    const states = await Promise.all(lookups.map(([, stream]) => this.loadStream(log, stream, leastRevision(stream))));
    const furtherStates = await Promise.all([...this.furtherStreams].map((stream) => this.loadStream(log, stream)));

    const statesByName: Record<string, StreamState> = {};
    for (const [index, [name]] of lookups.entries()) statesByName[name] = orThrow(states[index], 'a looked-up stream');
    this.known = withFurther(statesByName, furtherStates);
    // `findPause` returns a time only while the stream's deadlines must wait, as they do in a closed association.
    this.areDeadlinesPaused = (await this.findPause(log)) !== undefined;
  }

  /**
   * Decides the command and adds its events to `pending`, the batch that will be appended. With `decideLater`, the
   * queue appends the batch so far, and then calls `prepare` and `decide` again.
   */
  decide(pending: PendingState): Answer | typeof decideLater {
    const firstTime = pending.findEarlierCommand(this.command.id);
    if (firstTime) {
      const { fingerprint, revision, refusal } = firstTime;
      const { state } = pending;
      return { revision, repeated: true, events: [], state, ...ifSet({ refusal }), firstFingerprint: fingerprint };
    }

    const eventCountBefore = pending.events.length;
    const now = pending.recordingTime(this.clock.now());
    // If more deadlines are due than fit in one batch, they are written first.
    const hasAddedAllDeadlines = this.areDeadlinesPaused || pending.addDueDeadlines(now);
    if (!hasAddedAllDeadlines) return decideLater;

    const timedCommand = withRecordingTime(this.command, now);
    // A rule that needs a stream which is not loaded throws `LookupsMissing`. That error is caught and returned here.
    const result = unlessLookupsAreMissing(() =>
      decideByServerClock(this.definition, timedCommand, pending.state, this.known),
    );
    if (result instanceof LookupsMissing) {
      for (const stream of result.streams) this.furtherStreams.add(stream);
      return decideLater;
    }

    const [decidedCommand, decision] = result;
    pending.addDecision(
      decidedCommand,
      this.input,
      this.known,
      withSentInput(this.definition, decidedCommand, decision),
    );
    return {
      revision: pending.revision,
      repeated: false,
      events: pending.events.slice(eventCountBefore),
      state: pending.state,
      ...ifSet({ refusal: decision.refusal }),
    };
  }
}

/** Moves a command to the time at which it is recorded. Unless it names a time of its own, it also happened then. */
function withRecordingTime(command: Command<JsonObject>, now: Instant): Command<JsonObject> {
  const hasOwnTime = command.occurredAt !== command.now;
  return { ...command, now, occurredAt: hasOwnTime ? command.occurredAt : now };
}
