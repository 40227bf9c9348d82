// Some streams are known only once a command was tried, such as those of the members whose bills it would change. A
// rule asks for them, and whoever runs the rule loads them and runs it again.
import { NamedError } from '../named-error';
import type { StreamId } from '../values/ids';
import type { StreamState } from './decision';

/** These streams stand beside the named lookups. Events don't record them, since they can be thousands. */
const further = Symbol('further lookups');

type Known = Readonly<Record<string, StreamState>> & { readonly [further]?: ReadonlyMap<StreamId, StreamState> };

/** Thrown by a rule or a decision that needs streams which are not loaded yet. */
export class LookupsMissing extends NamedError {
  constructor(readonly streams: readonly StreamId[]) {
    super(`These streams have to be loaded first: ${streams.slice(0, 3).join(', ')}.`);
  }
}

/** The lookups with these further streams. */
export const withFurther = <Lookups extends Known>(known: Lookups, loaded: readonly StreamState[]): Lookups => ({
  ...known,
  [further]: new Map([...(known[further] ?? []), ...loaded.map((one) => [one.stream, one] as const)]),
});

/**
 * The streams under the names that are given for them.
 * @throws LookupsMissing
 */
export function lookUpFurther<State = unknown>(known: Known, streams: Readonly<Record<string, StreamId>>) {
  const named = new Map(Object.values(known).map((one) => [one.stream, one]));
  const find = (stream: StreamId) => named.get(stream) ?? known[further]?.get(stream);
  const missing = Object.values(streams).filter((stream) => !find(stream));
  if (missing.length > 0) throw new LookupsMissing(missing);
  const found = Object.fromEntries(Object.entries(streams).map(([name, stream]) => [name, find(stream)]));
  return { ...found, [further]: known[further] } as unknown as Record<string, StreamState<State>>;
}

/** The answer, or the streams that have to be loaded before it can be given. */
export function unlessLookupsAreMissing<Answer>(ask: () => Answer): Answer | LookupsMissing {
  try {
    return ask();
  } catch (error) {
    if (error instanceof LookupsMissing) return error;
    throw error;
  }
}
