// Runs the rules of a logged command again. The log may lack a field of the input, and an export may hide a stream.
// Reading either throws, so that only the rules that need it are skipped.
import { mapValues, pick } from 'es-toolkit';
import { withAssociation } from '@jointly/domain';
import { LookupsMissing, parseStreamId, unlessLookupsAreMissing, withFurther } from '@jointly/kernel';
import type { Command, JsonObject, Policy, Refusal, StreamId, StreamState } from '@jointly/kernel';
import type { LoggedCommand } from './logged-command';

type Known = Record<string, StreamState>;
export type Rule = Policy<JsonObject, unknown, Known>;
export type LoadStream = (stream: StreamId) => StreamState;

/** One error is reused, since creating one is slow. */
const notInLog = new Error('The log does not have this value.');

export const unknownAnswer = Symbol('unknown answer');

interface RuleResult {
  readonly answer: Refusal | undefined | typeof unknownAnswer;
  /** Whether the rule looked at who sent the command. */
  readonly readsActor: boolean;
}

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
    const envelope = { ...origin, type: logged.definition.type, association, id: metadata.commandId, now, occurredAt };
    this.input = { ...input };
    this.command = { ...envelope, data: this.completeInput(throwNotInLog) } as Command;
    // Not every event repeats the id of its stream.
    const data = this.completeInput((field) => (this.input[field] = parseStreamId(stream).id));
    this.stream = attempt(() => logged.definition.stream({ ...this.command, data }));
    this.known = this.lookUp();
  }

  run(rule: Rule): RuleResult {
    let readsActor = false;
    const { actor } = this.command;
    const command = {
      ...this.command,
      get actor() {
        readsActor = true;
        return actor;
      },
    };
    for (;;) {
      const answer = attempt(() => unlessLookupsAreMissing(() => rule(command, this.logged.state, this.known)));
      if (!(answer instanceof LookupsMissing)) return { answer, readsActor };
      const furtherStates = answer.streams.map((stream) => this.loadLazily(stream));
      this.known = withFurther(this.known, furtherStates);
    }
  }

  /** Returns the input, in which `fill` gives the value of each required field that is missing. */
  private completeInput(fill: (field: string) => unknown): JsonObject {
    const { required = [] } = this.logged.definition.input;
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
    return mapValues(streams as Record<string, StreamId>, (stream) => this.loadLazily(stream));
  }

  private loadLazily(stream: StreamId): StreamState {
    const { events, state } = this.logged;
    if (stream === events[0].stream) return { stream, revision: events[0].revision - 1, state };
    const load = () => this.loadStream(stream);
    return {
      stream,
      get revision() {
        return load().revision;
      },
      get state() {
        return load().state;
      },
    };
  }
}
