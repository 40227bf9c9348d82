// What the read model of facts stores: the facts from which indicators are computed, and their present results. A fact
// is what an event means for participation, savings or reliability. "The association's time" is the latest time at
// which any of its events was recorded, so it never runs backwards.
import type { CountTimeline, SavingsSums, FormulaChange } from '@jointly/indicators';
import type { AssociationRules, FigureTime, OrderOutcome } from '@jointly/domain';
import type { EnterpriseId, Instant } from '@jointly/kernel';

/** A stored fact; `body` is the whole fact as JSON. */
export interface FactRow {
  /** The kind of fact, such as `invited`. */
  readonly fact: string;
  readonly actionId: string;
  /** Null if a fact is about an action as a whole. */
  readonly enterprise: string | null;
  readonly occurredAt: Instant;
  /** The association's time when the fact was recorded, see `AssociationTime`. */
  readonly asOf: Instant;
  readonly body: string;
}

/**
 * What an indicator knows about one enterprise in one joint action, or in one part of it. Its size does not grow with
 * the number of facts.
 */
export interface PartDocument<State> {
  readonly actionId: string;
  readonly enterprise: EnterpriseId;
  readonly state: State;
  /** The association's time when the state changed last. */
  readonly asOf: Instant;
}

/** The span of time in which a joint action matters to indicators. `since` is when it first involved an enterprise. */
export interface ActionTimes {
  readonly actionId: string;
  readonly since: Instant;
  /** The number of the last event that led to a fact about the joint action. `asOf` is the time of that event. */
  readonly sequence: number;
  readonly asOf: Instant;
  /** The latest time that a fact names, such as a due date. After it, figures change only by new events. */
  readonly lastAt: Instant;
}

/** The counts of one enterprise in one joint action. `course` says how they change as obligations come due. */
export interface PartTotals {
  readonly course: CountTimeline;
}

/** The counts of one enterprise over all its joint actions. `course` says how they change as time passes. */
export interface MemberTotals {
  readonly enterprise: EnterpriseId;
  readonly course: CountTimeline;
}

/** What all savings of an association add up to. */
export interface SavingsTotals {
  readonly sums: SavingsSums;
}

/** What the savings of one joint action add up to. */
export interface ActionSavings extends SavingsTotals {
  readonly actionId: string;
}

/**
 * A change in why an enterprise declined an invitation. `reason` is null if the enterprise takes part after all. `part`
 * is the key of the enterprise's document in the table `participation`.
 */
export interface DeclineRow {
  readonly reason: string | null;
  readonly part: string;
  readonly asOf: Instant;
}

/** Whether an order was billed or delivered as promised. */
export interface OutcomeDocument extends Omit<OrderOutcome, 'isKept'> {
  readonly isKept: boolean | null;
}

/** The last event of an association, and the rules that applied then. Every indicator is computed with them. */
export interface AssociationTime extends FigureTime {
  readonly sequence: number;
  /** Null before the association was founded. */
  readonly rules: AssociationRules | null;
  readonly timeZone?: string | undefined;
  readonly formulaChanges?: readonly FormulaChange[] | undefined;
}
