// Lookups are the other streams that a decision reads. Some are known only once a command was tried, such as the
// streams of the members whose bills it would change. A rule asks for them with `lookUpFurther`, which throws
// `LookupsMissing` at first. The code that runs the rule catches this, loads the streams, and runs the rule again.
import { NamedError } from '../named-error';
import type { StreamId } from '../values/ids';
import type { StreamState } from './decision';

/** The key under which `known` holds these further streams. Events don't record them, since they can be thousands. */
const further = Symbol('further lookups');

/** The streams that are loaded for a decision: the declared lookups by their names, and the further ones by stream. */
type Known = Readonly<Record<string, StreamState>> & { readonly [further]?: ReadonlyMap<StreamId, StreamState> };

/** Thrown by a rule or a decision that needs streams which are not loaded yet. */
export class LookupsMissing extends NamedError {
  constructor(readonly streams: readonly StreamId[]) {
    super(`These streams have to be loaded first: ${streams.slice(0, 3).join(', ')}.`);
  }
}

/** Adds loaded streams to the further lookups in `known`. */
export const withFurther = <Lookups extends Known>(known: Lookups, loaded: readonly StreamState[]): Lookups => {
  const lookupsByStream = new Map<StreamId, StreamState>(known[further]);
  for (const lookup of loaded) lookupsByStream.set(lookup.stream, lookup);
  return { ...known, [further]: lookupsByStream };
};

/**
 * Returns the states of these streams, under the same names as in `streams`.
 * @throws LookupsMissing if some of them are not loaded yet
 */
export function lookUpFurther<State = unknown>(known: Known, streams: Readonly<Record<string, StreamId>>) {
  const lookupsByStream = new Map(Object.values(known).map((lookup) => [lookup.stream, lookup]));
  const find = (stream: StreamId) => lookupsByStream.get(stream) ?? known[further]?.get(stream);
  const missingStreams = Object.values(streams).filter((stream) => !find(stream));
  if (missingStreams.length > 0) throw new LookupsMissing(missingStreams);
  const statesByName = Object.fromEntries(Object.entries(streams).map(([name, stream]) => [name, find(stream)]));
  return { ...statesByName, [further]: known[further] } as unknown as Record<string, StreamState<State>>;
}

/** Runs `ask` and returns its answer. If it throws `LookupsMissing`, that error is returned as a value. */
export function unlessLookupsAreMissing<Answer>(ask: () => Answer): Answer | LookupsMissing {
  try {
    return ask();
  } catch (error) {
    if (error instanceof LookupsMissing) return error;
    throw error;
  }
}
