import {
  orThrow,
  type DomainEvent,
  type InertType,
  type RecordedEvent,
  type RecordedEventOfType,
} from '@jointly/kernel';
import { requireExisting, type Existing } from './existing';
import { changeFolds, type HasChanges } from './proposed-changes';

/**
 * How each event type changes a state. A missing or unknown type does not compile. Events that are declared as "inert"
 * change no state, and are left out.
 */
export type FoldTable<State, E extends DomainEvent> = {
  readonly [Type in Exclude<E['type'], InertType<E>>]: Fold<State, RecordedEventOfType<E, Type>>;
};

/** Most events need an existing state. An event that may come first has `creates`. */
type Fold<State, Event> =
  | ((state: Existing<State>, event: Event) => Existing<State>)
  | { readonly creates: (event: Event, state: State) => Existing<State> };

/** For an event type that does not change the state. */
export const unchanged = <State>(state: State): State => state;

/**
 * Carries the commands that wait for a second person (`changes`) over to a newly created state. An event with `creates`
 * can come again in the same stream, as when a second funding opens.
 */
const withWaitingChanges = <State>(created: State, { changes }: HasChanges): State =>
  changes ? { ...created, changes } : created;

/**
 * Makes the fold of a table. It throws `ImpossibleHistory` for an event about something that was never created.
 * @param table gets the entries of its inert events from `forInertEvents`
 */
export function evolveByType<State extends object, E extends DomainEvent>(
  table: FoldTable<State, E> & Record<InertType<E>, typeof unchanged>,
) {
  // `changeFolds` handles the events of commands that wait for a second person, which can occur in any stream.
  // For an event that was just read from the log, a lookup in a map is three times as fast as one in an object.
  const folds = new Map<string, Fold<State, never>>(Object.entries({ ...(changeFolds as object), ...table }));
  return (state: State, event: RecordedEvent<E>): Existing<State> => {
    const fold = orThrow(folds.get(event.type), 'the fold of the event type');
    return typeof fold === 'function'
      ? fold(requireExisting(state), event as never)
      : withWaitingChanges(fold.creates(event as never, state), state);
  };
}
