// Finds out in advance whether a command would be refused, and how a stream will change if nobody acts.
import type { Instant } from '../values/clock';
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

/** Thrown when a rule reads a field that has no value yet. There is only one, since creating an error is slow. */
const missingField = new Error('This field has no value yet.');

/** The fields that have a value so far. For others, `missing` returns a value or throws `missingField`. */
const fieldsSoFar = <Fields extends object>(fields: Partial<Fields>, missing: (name: string) => unknown): Fields =>
  new Proxy(fields, {
    get: (given, name) => (name in given ? (Reflect.get(given, name) as unknown) : missing(String(name))),
  }) as Fields;

const unlessFieldIsMissing = <Answer>(ask: () => Answer): Answer | undefined => {
  try {
    return ask();
  } catch (error) {
    if (error === missingField) return undefined;
    throw error;
  }
};

/**
 * The refusal that a command would get whatever its missing fields contain. Rules that need a missing field are left
 * out. A page uses this to show what a person may do without knowing any rule.
 */
export async function foreseenRefusal<Data extends object, State, Lookups extends Record<string, StreamState>>(
  { input, lookups, lookupsOf, policies }: CommandDefinition<Data, State, Lookups, DomainEvent>,
  draft: Command<Partial<Data>>,
  state: State,
  load: (stream: StreamId) => Promise<StreamState>,
): Promise<Refusal | undefined> {
  const missing = (name: string): undefined => {
    if (input.required?.includes(name)) throw missingField;
    return undefined;
  };
  const command = { ...draft, data: fieldsSoFar<Data>(draft.data, missing) };
  // A list that is still missing counts as empty, so that no streams are looked up for it.
  const missingInLookups = (name: string): unknown => (input.properties[name]?.type === 'array' ? [] : missing(name));
  const dataForLookups = fieldsSoFar<Data>(draft.data, missingInLookups);
  const streams = unlessFieldIsMissing(() => lookups?.({ ...draft, data: dataForLookups }) ?? {});
  const loadedStreams = await Promise.all(
    Object.entries<StreamId>({ ...streams, ...lookupsOf?.(state, draft.association) }).map(
      async ([name, stream]) => [name, await load(stream)] as const,
    ),
  );
  // If the lookups need a missing field, nothing is loaded, and rules that read other streams are left out.
  const notLoaded = (): void => {
    if (!streams) throw missingField;
  };
  let loaded: Record<string, StreamState> = Object.fromEntries(loadedStreams);
  for (;;) {
    const known = fieldsSoFar<Lookups>(loaded as Partial<Lookups>, notLoaded);
    const answer = unlessLookupsAreMissing(() => firstRefusal(skippingPolicies(policies), command, state, known));
    if (!(answer instanceof LookupsMissing)) return answer;
    loaded = withFurther(loaded, await Promise.all(answer.streams.map((stream) => load(stream))));
  }
}

const skippingPolicies = <Data, State, Lookups>(policies: readonly Policy<Data, State, Lookups>[]) =>
  policies.map(
    (policy): typeof policy =>
      (...asked) =>
        unlessFieldIsMissing(() => policy(...asked)),
  );

/** The state of a stream at a point in time. */
export interface FutureState {
  readonly due: Instant;
  readonly state: unknown;
}

const endOfTime = '9999-12-31T23:59:59.999Z' as Instant;

/** The states of a stream after each of its next deadlines, up to `limit`, if nobody does anything. */
export function* futureStates(
  aggregate: AnyAggregate,
  stream: StreamId,
  state: unknown,
  limit: number,
): Generator<FutureState> {
  let current = state;
  for (let count = 0; count < limit; count++) {
    const next = nextDue(aggregate, current, endOfTime);
    if (!next) return;
    for (const event of aggregate.passDeadline!(current, next, next.due))
      current = aggregate.evolve(current, deadlineEvent(event, stream, next));
    yield { due: next.due, state: current };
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
