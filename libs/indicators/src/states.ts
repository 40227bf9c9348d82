// Lists the folds that turn facts into the states of the indicators, and runs them in memory. A fact says what an
// event means for participation, savings or reliability.
import { orThrow, type Fact } from '@jointly/kernel';
import { noteMembership, type MembershipState } from './participation/membership';
import { participation } from './participation/participation';
import type { ParticipationState } from './participation/involvement';
import { reliability, type ReliabilityState } from './reliability/reliability';
import { savings, type SavingsState } from './savings/savings';
import { mergeStates, type ByParty } from './scope';

/** How a state is folded from facts, and combined from those of several parts. */
export interface Fold<State> {
  readonly initial: State;
  evolve(state: State, fact: Fact): State;
  merge(states: readonly State[]): State;
}

/** Merges reliability states by enterprise. An enterprise's obligations come from one state for each joint action. */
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
 * Folds facts in memory. Each enterprise's part in an action has its own state, so that a fact copies only the state
 * that it changes. These states are merged in the order of their ids, which is the order in which a server stores them.
 */
export class FoldInParts<State> {
  /** @param parts the states to start from, by `idOfPart` */
  constructor(
    private readonly fold: Fold<State>,
    readonly parts = new Map<string, State>(),
  ) {}

  take(fact: Fact): void {
    if (!('enterprise' in fact)) return;
    const key = idOfPart(fact);
    this.parts.set(key, this.fold.evolve(this.parts.get(key) ?? this.fold.initial, fact));
  }

  get state(): State {
    const sortedKeys = [...this.parts.keys()].sort();
    return this.fold.merge(sortedKeys.map((key) => orThrow(this.parts.get(key), 'the state of a part')));
  }
}

/** Returns the id under which a fact's state is kept: "<kind>/<action>/<enterprise>", and "/<part>" if it has one. */
export function idOfPart({ enterprise, action }: Pick<Fact, 'action'> & { readonly enterprise: string }): string {
  const id = `${action.kind}/${action.id}/${enterprise}`;
  return action.part === undefined ? id : `${id}/${action.part}`;
}

export function foldFacts<State>(fold: Fold<State>, facts: Iterable<Fact>): State {
  const foldInParts = new FoldInParts(fold);
  for (const fact of facts) foldInParts.take(fact);
  return foldInParts.state;
}

/** The facts that each figure is folded from. */
export const factsOfFigure = {
  PARTICIPATION: ['invited', 'responded', 'intended', 'committed', 'recorded', 'membership', 'duplicate'],
  SAVINGS: ['baselineLocked', 'saving'],
  RELIABILITY: [
    'obligationDue',
    'obligationDischarged',
    'obligationSetAside',
    'obligationInvoiced',
    'obligationRevalued',
    'otherDebt',
  ],
} as const;
