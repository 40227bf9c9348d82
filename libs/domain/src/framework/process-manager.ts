// A process manager turns events into commands, which the system then sends. For example, when a member is billed,
// a process manager sends the command that posts the debt to the member's account.
import type { AssociationId, DomainEvent, RecordedEvent, JsonObject, RecordedEventOfType } from '@jointly/kernel';

/** A command that follows from an event. It is sent by the system. */
export interface Consequence {
  readonly type: string;
  readonly association: AssociationId;
  readonly data: JsonObject;
}

/** A command in the same association as the event. */
export type Reaction = Omit<Consequence, 'association'>;

/** The commands that follow from each event type. Other types are ignored. */
type Reactions<E extends DomainEvent> = {
  readonly [Type in E['type']]?: (event: RecordedEventOfType<E, Type>) => readonly Reaction[];
};

/**
 * Makes a process without state from a table of reactions. Reactions are pure, and each of their commands may be
 * repeated without harm. `otherwise` gets the events of types that are not in the table.
 */
export function defineProcessManager<E extends DomainEvent>(
  name: string,
  reactions: Reactions<E>,
  otherwise: (event: RecordedEvent) => readonly Reaction[] = () => [],
) {
  const table = new Map(Object.entries(reactions)) as ReadonlyMap<string, typeof otherwise>;
  const react = (event: RecordedEvent): readonly Consequence[] =>
    (table.get(event.type) ?? otherwise)(event).map((reaction) => ({ association: event.association, ...reaction }));
  return { name, react };
}
