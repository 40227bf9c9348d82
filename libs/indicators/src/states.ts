// Computes all figures from facts.
import type { Fact, Instant } from '@jointly/kernel';
import { noteMembership, type MembershipState } from './participation/membership';
import { participation } from './participation/participation';
import type { ParticipationState } from './participation/involvement';
import { reliability, type ReliabilityRules, type ReliabilityState } from './reliability/reliability';
import { savings, type SavingsState } from './savings/savings';
import { mergeStates, actionKey, type ByParty } from './scope';

/** How a state is folded from facts, and combined from those of several parts. */
export interface Fold<State> {
  readonly initial: State;
  evolve(state: State, fact: Fact): State;
  merge(states: readonly State[]): State;
}

/** The obligations of an enterprise may come from several states, one for each joint action. */
const mergeReliability = (states: readonly ReliabilityState[]): ReliabilityState => {
  const merged: Record<string, object> = {};
  for (const state of states)
    for (const [enterprise, obligations] of Object.entries(state))
      merged[enterprise] = Object.assign(merged[enterprise] ?? {}, obligations);
  return merged as ReliabilityState;
};

const mergeByParty = <State extends ByParty<unknown>>(states: readonly State[]): State => mergeStates(states) as State;

/**
 * The states that figures are computed from. Each is stored separately, so that a query for one figure reads only its
 * state.
 */
export interface IndicatorStates {
  readonly participation: ParticipationState;
  readonly savings: SavingsState;
  readonly reliability: ReliabilityState;
  readonly memberships: MembershipState;
}

export type FoldName = keyof IndicatorStates;

export const folds: { readonly [Name in FoldName]: Fold<IndicatorStates[Name]> } = {
  participation: { ...participation, merge: mergeByParty },
  savings: { ...savings, merge: mergeByParty },
  reliability: { ...reliability, merge: mergeReliability },
  memberships: { initial: {}, evolve: noteMembership, merge: mergeByParty },
};

/**
 * Folds all facts at once, for comparison with the stored states. Each enterprise's part in an action has its own
 * state, so that a fact copies only the state that it changes.
 */
export function foldFacts<State>({ initial, evolve, merge }: Fold<State>, facts: Iterable<Fact>): State {
  const parts = new Map<string, State>();
  for (const fact of facts) {
    const part = `${actionKey(fact.action)}/${'enterprise' in fact ? fact.enterprise : ''}`;
    parts.set(part, evolve(parts.get(part) ?? initial, fact));
  }
  return merge([...parts.values()]);
}

type States = Pick<IndicatorStates, 'participation' | 'savings' | 'reliability'>;

/** All figures about what an association's members did, computed at one moment. */
export const figuresOf = (states: States, asOf: Instant, rules: ReliabilityRules) => ({
  participation: participation.view(states.participation, asOf),
  savings: savings.view(states.savings, asOf),
  reliability: reliability.view(states.reliability, asOf, rules),
});

/** The facts that each figure is folded from. */
export const factsOfFigure = {
  PARTICIPATION: ['invited', 'responded', 'intended', 'committed', 'membership'],
  SAVINGS: ['baselineLocked', 'saving'],
  RELIABILITY: ['obligationDue', 'obligationDischarged', 'obligationSetAside', 'obligationInvoiced', 'otherDebt'],
} as const;
