// What all checks of a log have in common.
import type { AssociationId, DomainEvent, EventPlace, RecordedEvent } from '@jointly/kernel';
import type { Entry } from '../entry';
import type { ShownFigure } from '../figures/figures';

/** A fault or a remark, with the event that it is about. */
export interface Finding {
  readonly association: AssociationId;
  readonly sequence: number;
  readonly stream?: string;
  readonly says: string;
}

/** A remark about an event. It is printed after the number and the association, as in "Event 12 of reop: …". */
export interface Remark {
  readonly says: string;
  /** Whether the remark reports no fault, but something that a reader of the log should know. */
  readonly harmless?: true;
}

/** Checks one event after another, in the order of each association's sequence. */
export interface Check {
  (entry: Entry): readonly Remark[] | Promise<readonly Remark[]>;
  /**
   * Whether it only checks where an event stands in the log, and not its content. It then also checks events whose
   * content was changed.
   */
  readonly ofPlace?: true;
  /** Called with the place of an event that was changed. Nothing that relies on its stream can be checked. */
  changed?(place: EventPlace): void;
  /** Also checks a figure that a server showed after the events so far. */
  shown?(figure: ShownFigure): readonly Remark[];
  /** The faults that show only after the last event. */
  atEnd?(): readonly Finding[];
}

/**
 * A rule that always holds. It returns the faults of an event, given the state of its stream after it. It is asked about
 * every event, so it has to pass over those that are not among `E`.
 */
export type Invariant<E extends DomainEvent = DomainEvent, State = unknown> = (
  event: RecordedEvent<E>,
  after: State,
) => readonly string[];

export const fault = (says: string): Remark => ({ says });
export const harmless = (says: string): Remark => ({ says, harmless: true });
