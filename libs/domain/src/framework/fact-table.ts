import type {
  ActionRef,
  DomainEvent,
  EnterpriseId,
  EventDefinition,
  Instant,
  NewFact,
  RecordedEventOfType,
  ResultFact,
} from '@jointly/kernel';
import { collectEvents } from './collect';
import type { Existing } from './existing';

/**
 * The facts that follow from each event type of an aggregate. A fact says what an event means for participation,
 * savings or reliability. A table that lacks an event type does not compile.
 */
export type FactTable<State, E extends DomainEvent> = {
  readonly [Type in E['type']]: (
    stateBefore: State,
    event: RecordedEventOfType<E, Type>,
    stateAfter: Existing<State>,
    timeZone: string,
    reliabilityVersion?: number,
  ) => readonly NewFact[];
};

/** For an event type without facts. */
export const noFacts = (): readonly NewFact[] => [];

/**
 * Makes the entries of a fact table for several event types without facts. Spread the result at the end of the table:
 * the compiler then reports any type that is listed twice.
 */
export const withoutFacts = <const Type extends string>(...types: readonly Type[]) =>
  Object.fromEntries(types.map((type) => [type, noFacts])) as Record<Type, typeof noFacts>;

/** The fact table for a list or a module of events that never affect an indicator. */
export const allWithoutFacts = (events: object) =>
  withoutFacts(...collectEvents(events).map(({ type }: EventDefinition) => type));

/** A fact to which the joint action is still to be added. */
export type FactWithoutAction<F = NewFact> = F extends NewFact ? Omit<F, 'action'> : never;

/**
 * The facts for the results of joint actions, by event type: who took part, and what a bill is compared with. Event
 * types without such facts are left out.
 */
export type ResultTable<State, E extends DomainEvent> = {
  readonly [Type in E['type']]?: (
    stateBefore: State,
    event: RecordedEventOfType<E, Type>,
    stateAfter: Existing<State>,
  ) => readonly ResultFact[];
};

/** States that a member did something at one time. */
export const tookPart = (action: ActionRef, enterprise: EnterpriseId, at: Instant) =>
  ({ fact: 'tookPart', action, enterprise, times: [at] }) as const;
