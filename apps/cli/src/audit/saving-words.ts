// Writes a member's savings as sentences: each comparison with a baseline, and then what counts in its results.
import { compact } from 'es-toolkit';
import type { Explained, ExplainedSaving, Step } from '@jointly/audit';
import { calculateSaving, type ResultLine } from '@jointly/indicators';
import { formatFigure, gatePrice, money } from '@jointly/kernel';

type Results = NonNullable<Explained['results']>;

export function* savingsInWords(explained: Explained, results: Results | undefined): Generator<string> {
  const { resultLines } = explained;
  const savings = latestStages(explained.savings).flatMap((saving) => restate(saving, resultLines));
  for (const saving of savings) yield* sentencesFor(saving, explained);
  if (!results) return;
  const listedSequences = new Set(savings.flatMap(({ steps }) => steps.map(({ sequence }) => sequence)));
  for (const result of results.actions) {
    yield `In the member’s results, ${result.actionId} counts with ${describeResult(result)}`;
    yield* result.steps.filter(({ sequence }) => !listedSequences.has(sequence)).flatMap(stepLines);
    yield '';
  }
  yield `Saved in all: ${describeResult(results)}`;
  if (explained.hidden > 0)
    yield '  This counts only what the permit covers. The member’s own pages also count hidden events, such as a later write-off.';
}

function describeResult(result: Omit<Results, 'actions'>): string {
  const terms = [
    ['cost alone', result.costAlone],
    ['less cost together', result.costTogether],
    ['less grants', result.subsidy],
    ['income together', result.incomeTogether],
    ['less income alone', result.incomeAlone],
  ] as const;
  const calculation = terms
    .filter(([, { minor }]) => minor !== 0)
    .map(([label, amount]) => `${label} ${formatFigure(amount)}`);
  return compact([
    formatFigure(result.saved),
    calculation.length > 0 && ` (${calculation.join(', ')})`,
    result.softSaved.minor !== 0 && `, and ${formatFigure(result.softSaved)} against estimated prices`,
    '.',
  ]).join('');
}

const isRealised = ({ stage }: ExplainedSaving): boolean => stage === 'REALISED' || stage === 'VERIFIED';

/** Gives a realised saving the amounts that it has after disputes and write-offs. It is dropped if it counts no longer. */
function restate(saving: ExplainedSaving, lines: readonly ResultLine[]): ExplainedSaving[] {
  if (!isRealised(saving)) return [saving];
  const { action, basis, jointCost } = saving;
  const comparisons = lines
    .filter((line) => line.action.id === action.id && line.action.part === action.part)
    .flatMap((line) => line.comparison ?? []);
  return comparisons.flatMap(({ baselines, together }) => {
    const baseline = baselines.find((candidate) => candidate.basis === basis);
    if (!baseline) return [];
    return {
      ...saving,
      baselineCost: money(baseline.minor, jointCost.currency),
      jointCost: money(together, jointCost.currency),
    };
  });
}

/** Writes one event as a line with its number, time, description and papers, and below it the parts of a charge. */
export function stepLines({ sequence, recordedAt, says, shares: chargeLines, evidence: paperHashes }: Step): string[] {
  const papers = paperHashes.map((hash) => ` [paper ${hash.slice(0, 12)}…]`).join('');
  const line = `  ${String(sequence).padStart(6)}  ${recordedAt.slice(0, 16)}  ${says}${papers}`;
  return [line, ...chargeLines.map((chargeLine) => `            ${chargeLine}`)];
}

/** A sale is compared with the price that a member would get alone. So the member gains money, and does not save it. */
const verbsOfSale = { saved: 'gained', cost: 'brought', wouldSave: 'would gain', wouldCost: 'would bring' };
const verbsOfPurchase = { saved: 'saved', cost: 'cost', wouldSave: 'would save', wouldCost: 'would cost' };

function* sentencesFor(saving: ExplainedSaving, { nameOf }: Explained): Generator<string> {
  const { enterprise, action, stage, basis, quantity, baselineCost, jointCost, steps } = saving;
  const isSale = basis === gatePrice;
  const { saved, cost, wouldSave, wouldCost } = isSale ? verbsOfSale : verbsOfPurchase;
  const isDone = isRealised(saving);
  const saves = isDone ? saved : wouldSave;
  const costs = isDone ? cost : wouldCost;
  yield `${nameOf(enterprise)} ${saves} ${formatFigure(calculateSaving(saving))} with ${action.kind} ${action.id} (${stage}, against ${basis}):`;
  yield `  alone, ${formatFigure(quantity)} would have ${cost} ${formatFigure(baselineCost)}; together they ${costs} ${formatFigure(jointCost)}.`;
  for (const step of steps) yield* stepLines(step);
  yield '';
}

/**
 * Keeps the latest saving of each joint action, part and basis, since earlier ones were estimates. In the map, a later
 * saving replaces an earlier one with the same key.
 */
function latestStages(savings: readonly ExplainedSaving[]): ExplainedSaving[] {
  const latestByKey = new Map<string, ExplainedSaving>();
  for (const saving of savings) {
    const { action, basis } = saving;
    const key = `${action.id} ${action.part ?? ''} ${basis}`;
    latestByKey.set(key, saving);
  }
  return [...latestByKey.values()];
}
