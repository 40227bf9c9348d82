import type { Fact, Instant } from '@jointly/kernel';

/**
 * Defines how a figure, such as savings or reliability, is computed. A fact says what an event means for such figures.
 * `evolve` folds the facts into a state, and `view` computes the figure from that state.
 *
 * The state is plain JSON, so that a projection can store it. A figure for a past time is computed by folding only the
 * facts up to that time. `view` uses no clock: it measures ages at `asOf`.
 */
export interface Indicator<State, Rules, View> {
  readonly name: string;
  /** Must be raised with every change of the formula. It is shown with every figure. */
  readonly formulaVersion: number;
  readonly initial: State;
  /** Takes facts in the order of their association's sequence. Facts of other kinds change nothing. */
  evolve(state: State, fact: Fact): State;
  view(state: State, asOf: Instant, rules: Rules): View;
}
