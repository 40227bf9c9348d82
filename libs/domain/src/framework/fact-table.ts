import type { DomainEvent, RecordedEvent, NewFact } from '@jointly/kernel';
import type { Existing } from './existing';

/** The facts that follow from each event type of an aggregate. An event type that is missing does not compile. */
export type FactTable<State, E extends DomainEvent> = {
  readonly [Type in E['type']]: (
    stateBefore: State,
    event: RecordedEvent<Extract<E, { readonly type: Type }>>,
    stateAfter: Existing<State>,
  ) => readonly NewFact[];
};

/** For an event type without facts. */
export const noFacts = (): readonly NewFact[] => [];

/** A fact to which the joint action is still to be added. */
export type FactWithoutAction<F = NewFact> = F extends NewFact ? Omit<F, 'action'> : never;
