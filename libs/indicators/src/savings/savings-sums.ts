import {
  campaignSales,
  Decimal,
  gatePrice,
  groupBy,
  orThrow,
  quantityToDecimal,
  type SavingStage,
} from '@jointly/kernel';
import { sortBy } from 'es-toolkit';
import type { SavingLine } from './saving-line';
import { actionKey } from '../scope';

// Adds up savings into sums that can be stored and updated. A saving is measured against a baseline: what the same
// things would have cost alone. The `basis` is the baseline's kind of price, and the `class` is HARD or SOFT, by its
// proof. A saving has one line for each stage that it has reached: ESTIMATED, CONTRACTED, REALISED or VERIFIED.

/** An integer. It is kept as text if it is too large for a JavaScript number to hold exactly. */
type ExactInteger = number | string;

/** Amounts by their names, such as `saving`. `n` is the number of savings. */
type Amounts = Readonly<Record<string, ExactInteger>>;

/**
 * Sums of savings. The first key is a group of savings with the same basis, class and currency. The second key is a
 * stage, LEAKAGE for what was lost between contract and realisation, or BOTH for the number of savings that are
 * realised and verified. Empty sums are left out. Sums are exact, so nothing remains of a mistyped amount after its
 * correction.
 */
export type SavingsSums = Readonly<Record<string, Readonly<Record<string, Amounts>>>>;

/** Adds exactly. It uses BigInt only where a number would lose digits. */
function plus(a: ExactInteger, b: ExactInteger): ExactInteger {
  if (typeof a === 'number' && typeof b === 'number' && Number.isSafeInteger(a + b)) return a + b;
  return toExactInteger(BigInt(a) + BigInt(b));
}

const toExactInteger = (exact: bigint | string): ExactInteger =>
  Number.isSafeInteger(Number(exact)) ? Number(exact) : `${exact}`;

const groupKey = ({ basis, class: baselineClass, baselineCost }: SavingLine): string =>
  `${basis} ${baselineClass} ${baselineCost.currency}`;

/** Returns the key that all stages of one saving share: the joint action or its part, and the enterprise. */
const savingKey = ({ action, enterprise }: SavingLine): string => `${actionKey(action)}/${enterprise}`;

/** The sums of one group, by stage, LEAKAGE and BOTH. */
type GroupSums = SavingsSums[string];

/** Adds up savings for each basis, class and currency. */
export function sumSavingLines(lines: readonly SavingLine[]): SavingsSums {
  const sums: Record<string, GroupSums> = {};
  for (const [group, groupLines] of groupBy(lines, groupKey)) sums[group] = sumGroup(groupLines);
  return sums;
}

function sumGroup(lines: readonly SavingLine[]): GroupSums {
  const stages: Record<string, Amounts> = {};
  const add = (stage: string, amounts: Amounts): void => {
    stages[stage] = addAmounts(stages[stage], amounts);
  };
  for (const line of lines) add(line.stage, toAmounts(line));
  for (const linesOfSaving of groupBy(lines, savingKey).values()) {
    const findStage = (stage: SavingStage) => linesOfSaving.find((line) => line.stage === stage);
    const contracted = findStage('CONTRACTED');
    const realised = findStage('REALISED');
    if (contracted && realised) add('LEAKAGE', calculateLeakage(contracted, realised));
    if (realised && findStage('VERIFIED')) add('BOTH', { n: 1 });
  }
  return stages;
}

/** Returns the total after one of its parts has changed: total + after − before. */
export const changedSums = (total: SavingsSums, before: SavingsSums, after: SavingsSums): SavingsSums =>
  addSums(addSums(total, after), before, -1);

/** Adds `change` to the total, or subtracts it if `sign` is -1. */
function addSums(total: SavingsSums, change: SavingsSums, sign: 1 | -1 = 1): SavingsSums {
  const sums = { ...total };
  for (const [group, changedStages] of Object.entries(change)) {
    const stages = { ...sums[group] };
    for (const [stage, amounts] of Object.entries(changedStages)) {
      stages[stage] = addAmounts(stages[stage], amounts, sign);
    }
    sums[group] = filterAndSort(stages, ({ n }) => n !== 0);
  }
  return filterAndSort(sums, (stages) => Object.keys(stages).length > 0);
}

/** Leaves out empty sums, and sorts the others, so that the result does not depend on the order of the changes. */
function filterAndSort<Value>(values: Readonly<Record<string, Value>>, hasContent: (value: Value) => boolean) {
  const entries = Object.entries(values).filter(([, value]) => hasContent(value));
  return Object.fromEntries(sortBy(entries, [([name]) => name]));
}

function addAmounts(total: Amounts | undefined, change: Amounts, sign: 1 | -1 = 1): Amounts {
  if (!total && sign === 1) return change;
  const sum: Record<string, ExactInteger> = { ...total };
  for (const name in change) {
    const amount = orThrow(change[name], 'an amount of a saving');
    sum[name] = plus(sum[name] ?? 0, sign === 1 ? amount : negated(amount));
  }
  return sum;
}

const negated = (value: ExactInteger): ExactInteger =>
  typeof value === 'number' ? -value : toExactInteger(-BigInt(value));

/** Savings on these bases compare what members earned, and not what they spent. */
const incomeBases: readonly string[] = [gatePrice, campaignSales];

/** The saving in minor units. For a sale, it is the income above that of selling alone. */
export const savedMinor = ({
  basis,
  baselineCost,
  jointCost,
}: Pick<SavingLine, 'basis' | 'baselineCost' | 'jointCost'>): number =>
  incomeBases.includes(basis) ? jointCost.minor - baselineCost.minor : baselineCost.minor - jointCost.minor;

const toAmounts = (line: SavingLine): Amounts => ({
  n: 1,
  baselineCost: line.baselineCost.minor,
  jointCost: line.jointCost.minor,
  saving: savedMinor(line),
  subsidy: line.subsidy?.minor ?? 0,
});

/**
 * Splits up the part of the contracted saving that was not realised; see `leakageShape` for the formula. If a saving of
 * 1,000 was contracted for 100 bags and only 90 were accepted, `volume` is 100.
 */
function calculateLeakage(contractedLine: SavingLine, realisedLine: SavingLine): Amounts {
  const realisedShare = quantityToDecimal(realisedLine.quantity).div(contractedLine.quantity.value);
  const unrealisedShare = new Decimal(1).minus(realisedShare);
  const contracted = savedMinor(contractedLine);
  // The price of buying alone is fixed when a member commits, so `market` is 0 for a purchase. A sale is compared with
  // the gate price, which traders pay. That price changes until the goods are handed over, and `market` is the part of
  // the gain that this change took away.
  const isSale = contractedLine.basis === gatePrice;
  const baselineAtContractPrice = isSale
    ? rounded(realisedShare.times(contractedLine.baselineCost.minor))
    : realisedLine.baselineCost.minor;
  return {
    n: 1,
    contracted,
    realised: savedMinor(realisedLine),
    volume: rounded(unrealisedShare.times(contracted)),
    market: plus(realisedLine.baselineCost.minor, negated(baselineAtContractPrice)),
  };
}

const rounded = (minor: Decimal): ExactInteger => toExactInteger(minor.toFixed(0, Decimal.ROUND_HALF_UP));
