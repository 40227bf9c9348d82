import { keyBy } from 'es-toolkit';
import { ifSet, type Fact } from '@jointly/kernel';
import type { Indicator } from '../indicator';
import type { SavingLine } from './saving-line';
import { savingsFigures, type SavingsFigure } from './savings-figures';
import { sumSavingLines } from './savings-sums';
import { actionKey, type ByParty } from '../scope';

/** The latest savings, by joint action (or part of it), enterprise, stage and basis. */
export type SavingsState = ByParty<SavingLine>;

/**
 * The indicator of what acting together saved. A saving passes through four stages: it is estimated at commitment,
 * contracted at the awarded prices, realised at the invoiced and accepted quantities, and verified by somebody else.
 * Savings are kept apart by basis, which is the kind of price that the joint cost is compared with.
 *
 * A fact states the whole saving so far, and replaces the line with the same action, enterprise, stage and basis. A
 * fact can also name an earlier fact in `supersedes`. The line of that fact is then removed too, whatever its key.
 */
export const savings: Indicator<SavingsState, void, readonly SavingsFigure[]> = {
  name: 'savings',
  formulaVersion: 8,
  initial: {},

  evolve(state: SavingsState, fact: Fact): SavingsState {
    return fact.fact === 'saving' ? toSavingsState(evolveSavingLines(Object.values(state), fact)) : state;
  },

  view: (state) => savingsFigures(sumSavingLines(Object.values(state))),
};

export const toSavingsState = (lines: readonly SavingLine[]): SavingsState =>
  keyBy(lines, ({ action, enterprise, stage, basis }) => `${actionKey(action)}/${enterprise}/${stage}/${basis}`);

/** Returns the lines after a fact. Those that it does not replace stay the same objects. */
export function evolveSavingLines(lines: readonly SavingLine[], fact: Extract<Fact, { fact: 'saving' }>): SavingLine[] {
  const { id: factId, action, enterprise, stage, baseline, basis, quantity, baselineCost, jointCost, subsidy } = fact;
  const isRestated = (line: SavingLine) =>
    line.stage === stage &&
    line.basis === basis &&
    line.enterprise === enterprise &&
    actionKey(line.action) === actionKey(action);
  const remainingLines = lines.filter((line) => !isRestated(line) && line.factId !== fact.supersedes);
  if (fact.isWithdrawn || isTakenBack(fact)) return remainingLines;
  const newLine: SavingLine = {
    factId,
    action,
    enterprise,
    stage,
    baseline,
    basis,
    class: fact.class,
    quantity,
    baselineCost,
    jointCost,
    ...ifSet({ subsidy, tax: fact.tax }),
  };
  return [...remainingLines, newLine];
}

/**
 * Whether a promised saving was taken back completely; it is then left out. If goods were ordered but none received,
 * the saving stays in the figure, and all of it counts as lost.
 */
const isTakenBack = ({ stage, quantity }: Pick<SavingLine, 'stage' | 'quantity'>): boolean =>
  (stage === 'ESTIMATED' || stage === 'CONTRACTED') && Number(quantity.value) === 0;
