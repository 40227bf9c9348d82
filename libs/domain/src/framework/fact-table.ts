import type {
  ActionRef,
  DomainEvent,
  EnterpriseId,
  Instant,
  NewFact,
  RecordedEventOfType,
  ResultFact,
} from '@jointly/kernel';
import type { Existing } from './existing';

/** The facts that follow from each event type of an aggregate. An event type that is missing does not compile. */
export type FactTable<State, E extends DomainEvent> = {
  readonly [Type in E['type']]: (
    stateBefore: State,
    event: RecordedEventOfType<E, Type>,
    stateAfter: Existing<State>,
  ) => readonly NewFact[];
};

/** For an event type without facts. */
export const noFacts = (): readonly NewFact[] => [];

/** For several event types without facts. Spread it last, so that a type that the table has already does not compile. */
export const withoutFacts = <const Type extends string>(...types: readonly Type[]) =>
  Object.fromEntries(types.map((type) => [type, noFacts])) as Record<Type, typeof noFacts>;

/** A fact to which the joint action is still to be added. */
export type FactWithoutAction<F = NewFact> = F extends NewFact ? Omit<F, 'action'> : never;

/** What the event types of an aggregate say about results. Those that say nothing are left out. */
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
