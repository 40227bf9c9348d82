// What all checks of a log have in common.
import type { AssociationId, DomainEvent, RecordedEvent } from '@jointly/kernel';
import type { ParsedEntry } from '../entry';
import type { ShownFigure } from '../figures/figures';

/** A fault or a remark, with the event that it is about. */
export interface Finding {
  readonly association: AssociationId;
  readonly sequence: number;
  readonly stream?: string;
  readonly says: string;
  /** Set if the log is damaged here or earlier, so that the finding may be only a consequence. */
  readonly followsDamage?: true;
}

/**
 * A remark about the present event, unless it names another one. It is printed after the number and the association, as
 * in "Event 12 of reop: …".
 */
export interface Remark extends Partial<Finding> {
  readonly says: string;
  /** Whether the remark reports no fault, but something that a reader of the log should know. */
  readonly harmless?: true;
}

/** Checks one event after another, in the order of each association's sequence. */
export interface Check {
  (entry: ParsedEntry): readonly Remark[];
  /**
   * True if the check looks only at an event's place (its stream, revision and time), and not at its content. Such a
   * check goes on after the log was found to be damaged, while the others stop.
   */
  readonly ofPlace?: true;
  /** Compares a figure that a server showed, such as the savings, with the events so far. */
  shown?(figure: ShownFigure): readonly Remark[];
  /** Returns what can only be found after the last event. */
  atEnd?(): readonly (Finding & Remark)[];
}

/**
 * Tests a rule that must always hold, and returns a text for each violation. `after` is the state of the event's stream
 * after the event. The function is called for every event of the log, whatever `E` says, so it must ignore other types.
 */
export type Invariant<E extends DomainEvent = DomainEvent, State = unknown> = (
  event: RecordedEvent<E>,
  after: State,
) => readonly string[];

export const fault = (says: string): Remark => ({ says });
export const harmless = (says: string): Remark => ({ says, harmless: true });
