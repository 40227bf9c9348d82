import type { AnyAggregate, DomainEvent, RecordedEvent } from '@jointly/kernel';
import type { Position } from '@jointly/event-store';
import type { AnyTable, Totals, Writers } from './tables';

/** An event in its current schema version, with its place in its association and in the log. */
export type Recorded<E extends DomainEvent = DomainEvent> = RecordedEvent<E> & {
  readonly sequence: number;
  readonly position: Position;
};

/** The same for the events of these types, among the events `E`. */
export type RecordedOfType<E extends DomainEvent, Type extends E['type']> = Recorded<
  Extract<E, { readonly type: Type }>
>;

/** The state of an event's stream before the event and after it. */
export interface StreamStates<State = unknown> {
  readonly before: State;
  readonly after: State;
}

/**
 * One read model. A fold may only write its own tables: it uses no clock, no random numbers, no other projection, and
 * has no effect outside. So a rebuild gives the same rows.
 */
export interface Projection<
  E extends DomainEvent = DomainEvent,
  Tables extends Readonly<Record<string, AnyTable>> = Readonly<Record<string, AnyTable>>,
> {
  readonly name: string;
  /**
   * Must be raised whenever the tables or the fold change. A new version gets a file of its own, which is folded from
   * the start of the log.
   */
  readonly foldVersion: number;
  /** The categories of the streams that it folds. Other events are skipped. */
  readonly categories: readonly string[];
  readonly tables: Tables;
  /** The aggregates whose states the fold needs beside the event. */
  readonly aggregates?: readonly AnyAggregate[];
  /** @param states the states of the event's stream, if `aggregates` has its category; the caller knows their type */
  fold(event: Recorded<E>, tables: Writers<Tables>, states: StreamStates<never>): void;
  /** Functions that keep totals of a table in other tables. */
  readonly totals?: Totals<Tables>;
}

/** Any projection, for code that works with all of them and does not know their events and documents. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- it fits all types, which TypeScript can only write with any
export interface AnyProjection extends Omit<Projection<any, any>, 'tables'> {
  readonly tables: Readonly<Record<string, AnyTable>>;
}

export const defineProjection = <E extends DomainEvent, const Tables extends Readonly<Record<string, AnyTable>>>(
  projection: Projection<E, Tables>,
): Projection<E, Tables> => projection;
