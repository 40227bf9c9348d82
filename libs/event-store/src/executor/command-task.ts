import {
  decideByServerClock,
  ifSet,
  LookupsMissing,
  unlessLookupsAreMissing,
  withFurther,
  type AnyCommandDefinition,
  type Clock,
  type Command,
  type JsonObject,
  type Refusal,
  type StoredEvent,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import type { Position, StreamReader } from '../port';
import type { PendingState } from './pending-state';
import { decideLater, type Task } from './stream-actor';

export interface Answer {
  readonly revision: number;
  readonly repeated: boolean;
  readonly refusal?: Refusal;
  readonly events: readonly StoredEvent[];
  readonly state: unknown;
}

/** For a repeated command: the fingerprint of its first input. */
export type Decided = Answer & { readonly fingerprint?: string };

export type Load = (log: StreamReader, stream: StreamId, atLeast?: number) => Promise<StreamState>;

/** A command in the queue of its stream: it loads what the command looks up, and decides it. */
export class CommandTask implements Task<Decided> {
  private known: Record<string, StreamState> = {};
  /** The streams that the decision has asked for beside its lookups. */
  readonly furtherStreams = new Set<StreamId>();

  constructor(
    private readonly definition: AnyCommandDefinition,
    readonly command: Command<JsonObject>,
    readonly input: string,
    private readonly clock: Clock,
    private readonly load: Load,
    readonly asOf: Position | undefined,
  ) {}

  async prepare(log: StreamReader): Promise<void> {
    const { definition, command } = this;
    const { association, data, cause } = command;
    const own = definition.lookupsOf?.((await this.load(log, definition.stream(command))).state, association, data);
    const streams: Record<string, StreamId> = { ...definition.lookups?.(command), ...own };
    const names = Object.keys(streams);
    // The event that caused the command may be newer than what this process has read.
    const revisionSeen = (stream: StreamId) => (stream === cause?.stream ? cause.revision : undefined);
    const loaded = await Promise.all(names.map((name) => this.load(log, streams[name]!, revisionSeen(streams[name]!))));
    const further = await Promise.all([...this.furtherStreams].map((stream) => this.load(log, stream)));
    this.known = withFurther(Object.fromEntries(names.map((name, index) => [name, loaded[index]!])), further);
  }

  decide(pending: PendingState): Decided | typeof decideLater {
    const firstTime = pending.rememberedCommand(this.command.id);
    if (firstTime) {
      const { fingerprint, revision, refusal } = firstTime;
      return { ...answer(pending, refusal), fingerprint, revision, repeated: true };
    }
    const eventsBefore = pending.events.length;
    const now = pending.timeFor(this.clock.now());
    // If more deadlines are due than fit in one batch, they are written first.
    if (!pending.passDeadlines(now)) return decideLater;
    const { occurredAt } = this.command;
    // Without a time of its own, a command happened when it is recorded.
    const sent = { ...this.command, now, occurredAt: occurredAt === this.command.now ? now : occurredAt };
    const decided = unlessLookupsAreMissing(() =>
      decideByServerClock(this.definition, sent, pending.state, this.known),
    );
    if (decided instanceof LookupsMissing) {
      for (const stream of decided.streams) this.furtherStreams.add(stream);
      return decideLater;
    }
    const [command, decision] = decided;
    pending.accept(command, this.input, this.known, decision);
    return { ...answer(pending, decision.refusal), events: pending.events.slice(eventsBefore) };
  }
}

const answer = ({ revision, state }: PendingState, refusal: Refusal | undefined): Answer => ({
  revision,
  repeated: false,
  events: [],
  state,
  ...ifSet({ refusal }),
});
