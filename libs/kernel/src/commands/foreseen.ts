// Finds out in advance whether a command would be refused, and how a stream will change if nobody acts.
import type { Instant } from '../values/clock';
import { orThrow } from '../values/or-throw';
import {
  firstRefusal,
  nextDue,
  type AnyAggregate,
  type Command,
  type CommandDefinition,
  type Deadline,
  type Policy,
  type StreamState,
} from './decision';
import type { DomainEvent, RecordedEvent, Refusal } from '../events/event';
import { LookupsMissing, unlessLookupsAreMissing, withFurther } from './further-lookups';
import { deadlineEventId, parseStreamId, systemActor, type StreamId } from '../values/ids';

/** Thrown when a rule reads a field that has no value yet. One error is reused, since creating one is slow. */
const missingField = new Error('This field has no value yet.');

/** Wraps an incomplete object. Reading a field that it lacks calls `missing`, which returns a value or throws. */
const withFallback = <Fields extends object>(fields: Partial<Fields>, missing: (name: string) => unknown): Fields =>
  new Proxy(fields, {
    get: (target, name) => (name in target ? (Reflect.get(target, name) as unknown) : missing(String(name))),
  }) as Fields;

/** Returns the answer, or undefined if computing it reads a field that has no value yet. */
const unlessFieldIsMissing = <Answer>(ask: () => Answer): Answer | undefined => {
  try {
    return ask();
  } catch (error) {
    if (error === missingField) return undefined;
    throw error;
  }
};

/**
 * Predicts the refusal that an incomplete command would get, whatever its missing fields contain. A page uses this to
 * show what a person may do, without knowing any rule. The rules run as usual, but reading a missing required field
 * throws, and the rule that did so is skipped.
 */
export async function foreseenRefusal<Data extends object, State, Lookups extends Record<string, StreamState>>(
  { input, lookups, lookupsOf, policies }: CommandDefinition<Data, State, Lookups, DomainEvent>,
  draft: Command<Partial<Data>>,
  state: State,
  load: (stream: StreamId) => Promise<StreamState>,
): Promise<Refusal | undefined> {
  const readMissingField = (name: string): undefined => {
    if (input.required?.includes(name)) throw missingField;
    return undefined;
  };
  const command = { ...draft, data: withFallback<Data>(draft.data, readMissingField) };

  // Lookups are the other streams that the rules read. `lookups` names them by the data, and `lookupsOf` by the state.
  // For the lookups, a list that is still missing counts as empty, so that no streams are looked up for it.
  const dataForLookups = withFallback<Data>(draft.data, (name) =>
    input.properties[name]?.type === 'array' ? [] : readMissingField(name),
  );
  const streamsNamedByData = unlessFieldIsMissing(() => lookups?.({ ...draft, data: dataForLookups }) ?? {});
  const streams = Object.entries<StreamId>({ ...streamsNamedByData, ...lookupsOf?.(state, draft.association) });
  const states = await Promise.all(streams.map(([, stream]) => load(stream)));
  let loadedLookups: Record<string, StreamState> = {};
  for (const [index, [name]] of streams.entries()) loadedLookups[name] = orThrow(states[index], 'a looked-up stream');
  // If the lookups need a missing field, their streams are not loaded, and rules that read them are skipped.
  const lookupsNeedMissingField = streamsNamedByData === undefined;
  const readMissingLookup = (): void => {
    if (lookupsNeedMissingField) throw missingField;
  };

  // A rule may ask for further streams. They are loaded, and the rules run again.
  const skippablePolicies = policies.map(skipIfFieldIsMissing);
  for (;;) {
    const known = withFallback<Lookups>(loadedLookups as Partial<Lookups>, readMissingLookup);
    const answer = unlessLookupsAreMissing(() => firstRefusal(skippablePolicies, command, state, known));
    if (!(answer instanceof LookupsMissing)) return answer;
    const furtherStates = await Promise.all(answer.streams.map((stream) => load(stream)));
    loadedLookups = withFurther(loadedLookups, furtherStates);
  }
}

function skipIfFieldIsMissing<Data, State, Lookups>(
  policy: Policy<Data, State, Lookups>,
): Policy<Data, State, Lookups> {
  return (command, state, known) => unlessFieldIsMissing(() => policy(command, state, known));
}

/** The state of a stream at a point in time. */
export interface FutureState {
  readonly due: Instant;
  readonly state: unknown;
}

export const endOfTime = '9999-12-31T23:59:59.999Z' as Instant;

/** The states of a stream after each of its next deadlines, up to `limit`, if nobody does anything. */
export function* futureStates(
  aggregate: AnyAggregate,
  stream: StreamId,
  state: unknown,
  limit: number,
): Generator<FutureState> {
  let currentState = state;
  for (let count = 0; count < limit; count++) {
    const nextDeadline = nextDue(aggregate, currentState, endOfTime);
    if (!nextDeadline) return;
    const events = aggregate.passDeadline?.(currentState, nextDeadline, nextDeadline.due);
    for (const event of orThrow(events, 'the events of a deadline'))
      currentState = aggregate.evolve(currentState, deadlineEvent(event, stream, nextDeadline));
    yield { due: nextDeadline.due, state: currentState };
  }
}

/** Makes an event that is only folded and never stored. So its revision, salt and authority are empty values. */
function deadlineEvent(event: DomainEvent, stream: StreamId, { name, due }: Deadline): RecordedEvent {
  const eventId = deadlineEventId(stream, name, due);
  const { association } = parseStreamId(stream);
  const origin = { actor: systemActor, authority: [], correlationId: eventId, causationId: eventId };
  const metadata = { ...origin, clock: 'controlled' as const, salt: '' };
  return { ...event, eventId, stream, association, revision: 0, occurredAt: due, recordedAt: due, metadata };
}
