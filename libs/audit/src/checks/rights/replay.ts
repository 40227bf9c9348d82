// Runs the rules of a logged command again. The log may lack a field of the input, and an export may hide a stream.
// Reading either throws, so that only the rules that need it are skipped.
import { mapValues, pick } from 'es-toolkit';
import { withAssociation } from '@jointly/domain';
import { LookupsMissing, parseStreamId, withFurther } from '@jointly/kernel';
import type { Command, JsonObject, Policy, Refusal, StreamId, StreamState } from '@jointly/kernel';
import type { LoggedCommand } from './logged-command';

type Known = Record<string, StreamState>;
export type Rule = Policy<JsonObject, unknown, Known>;
export type LoadStream = (stream: StreamId) => StreamState;

/** One error is reused, since creating one is slow. */
const notInLog = new Error('The log does not have this value.');

export const unknownAnswer = Symbol('unknown answer');

type RuleAnswer = Refusal | undefined | typeof unknownAnswer;

/** A rule can also fail on input that the events state in another form, so every error counts as a missing answer. */
function attempt<Answer>(ask: () => Answer): Answer | typeof unknownAnswer {
  try {
    return ask();
  } catch {
    return unknownAnswer;
  }
}

function throwNotInLog(): never {
  throw notInLog;
}

const withFallback = <Fields extends object>(fields: Fields, readMissing: (name: string) => unknown): Fields =>
  new Proxy(fields, {
    get: (target, name) =>
      typeof name === 'symbol' || name in target ? (Reflect.get(target, name) as unknown) : readMissing(name),
  });

export class Replay {
  readonly command: Command;
  /** The stream that the input names. */
  readonly stream: StreamId | typeof unknownAnswer;
  private readonly input: Record<string, unknown>;
  private known: Known;

  constructor(
    private readonly logged: LoggedCommand,
    input: JsonObject,
    private readonly loadStream: LoadStream,
  ) {
    const [{ association, stream, recordedAt: now, occurredAt, metadata }] = logged.events;
    const origin = pick(metadata, ['actor', 'signInBy', 'onBehalfOf', 'correlationId', 'causationId']);
    const { type } = logged.definition;
    this.input = { ...input };
    const knownData = this.completeInput(throwNotInLog);
    this.command = {
      type,
      association,
      id: metadata.commandId,
      now,
      occurredAt,
      data: knownData,
      ...origin,
    } as Command;
    // Not every event repeats the id of its stream.
    const data = this.completeInput((field) => (this.input[field] = parseStreamId(stream).id));
    this.stream = attempt(() => logged.definition.stream({ ...this.command, data }));
    this.known = this.lookUp();
  }

  run(rule: Rule, command = this.command): RuleAnswer {
    for (;;) {
      try {
        return rule(command, this.logged.state, this.known);
      } catch (error) {
        if (!(error instanceof LookupsMissing)) return unknownAnswer;
        const furtherStates = error.streams.map((stream) => this.load(stream));
        this.known = withFurther(this.known, furtherStates);
      }
    }
  }

  /** Whether the rule looks at who sent the command. */
  readsActor(rule: Rule): boolean {
    let wasRead = false;
    const { actor } = this.command;
    this.run(rule, {
      ...this.command,
      get actor() {
        wasRead = true;
        return actor;
      },
    });
    return wasRead;
  }

  /** Returns the input, in which `fill` gives the value of each required field that is missing. */
  private completeInput(fill: (field: string) => unknown): JsonObject {
    const { required = [] } = this.logged.definition.input;
    if (required.every((field) => field in this.input)) return this.input as JsonObject;
    return withFallback(this.input, (field) => (required.includes(field) ? fill(field) : undefined)) as JsonObject;
  }

  /** A missing field names no stream, so that all other streams are still found. */
  private lookUp(): Known {
    const { lookups, lookupsOf, input } = this.logged.definition;
    const { association } = this.command;
    const data = this.completeInput((field) => (input.properties[field]?.['type'] === 'array' ? [] : 'none'));
    const namedByInput = attempt(() => lookups?.({ ...this.command, data }) as object | undefined);
    const namedByState = attempt(() => lookupsOf?.(this.logged.state, association, data));
    const streams = {
      ...(namedByInput === unknownAnswer ? withAssociation({ association, data: this.input }) : namedByInput),
      ...(namedByState === unknownAnswer ? {} : namedByState),
    };
    return mapValues(streams as Record<string, StreamId>, (stream) => this.load(stream));
  }

  /** A hidden stream throws only when a rule reads it. */
  private load(stream: StreamId): StreamState {
    const { events, state } = this.logged;
    if (stream === events[0].stream) return { stream, revision: events[0].revision - 1, state };
    const loaded = attempt(() => this.loadStream(stream));
    return loaded === unknownAnswer ? createHiddenState(stream) : loaded;
  }
}

const createHiddenState = (stream: StreamId): StreamState => ({
  stream,
  get revision() {
    return throwNotInLog();
  },
  get state() {
    return throwNotInLog();
  },
});
