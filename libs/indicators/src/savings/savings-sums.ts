import { campaignSales, Decimal, gatePrice, groupBy, quantityToDecimal, type SavingStage } from '@jointly/kernel';
import type { SavingLine } from './saving-line';
import { actionKey } from '../scope';

/** A whole number. One that a number can't hold exactly is written as text. */
type Whole = number | string;

/** Amounts by their names, such as `saving`. `n` is the number of savings. */
type Amounts = Readonly<Record<string, Whole>>;

/**
 * Sums of savings. The first key is a group of savings with the same basis, class and currency. The second key is a
 * stage, LEAKAGE for what was lost between contract and realisation, or BOTH for the number of savings that are
 * realised and verified. Empty sums are left out. Sums are exact, so nothing remains of a mistyped amount after its
 * correction.
 */
export type SavingsSums = Readonly<Record<string, Readonly<Record<string, Amounts>>>>;

function plus(a: Whole, b: Whole): Whole {
  if (typeof a === 'number' && typeof b === 'number' && Number.isSafeInteger(a + b)) return a + b;
  return toWhole(BigInt(a) + BigInt(b));
}

const toWhole = (exact: bigint | string): Whole => (Number.isSafeInteger(Number(exact)) ? Number(exact) : `${exact}`);

const groupKey = ({ basis, class: kind, baselineCost }: SavingLine): string =>
  `${basis} ${kind} ${baselineCost.currency}`;

/** The same for all stages of what one enterprise saves in one joint action, or in a part of it. */
const partKey = ({ action, enterprise }: SavingLine): string => `${actionKey(action)}/${enterprise}`;

export function sumsOf(lines: readonly SavingLine[]): SavingsSums {
  const sums: Record<string, Record<string, Amounts>> = {};
  for (const [group, groupLines] of groupBy(lines, groupKey)) {
    const stages: Record<string, Amounts> = (sums[group] = {});
    const add = (stage: string, amounts: Amounts) => (stages[stage] = addAmounts(stages[stage], amounts));
    for (const line of groupLines) add(line.stage, amountsOf(line));
    for (const part of groupBy(groupLines, partKey).values()) {
      const lineAt = (stage: SavingStage) => part.find((line) => line.stage === stage);
      const contracted = lineAt('CONTRACTED');
      const realised = lineAt('REALISED');
      if (contracted && realised) add('LEAKAGE', leakageOf(contracted, realised));
      if (realised && lineAt('VERIFIED')) add('BOTH', { n: 1 });
    }
  }
  return sums;
}

/** The total after one part of it has changed. */
export const changedSums = (total: SavingsSums, before: SavingsSums, after: SavingsSums): SavingsSums =>
  addSums(addSums(total, after), before, -1);

function addSums(total: SavingsSums, more: SavingsSums, sign: 1 | -1 = 1): SavingsSums {
  const sums = { ...total };
  for (const group in more) {
    const stages = { ...sums[group] };
    for (const stage in more[group]) stages[stage] = addAmounts(stages[stage], more[group][stage]!, sign);
    sums[group] = filterAndSort(stages, ({ n }) => n !== 0);
  }
  return filterAndSort(sums, (stages) => Object.keys(stages).length > 0);
}

/** Leaves out empty sums, and sorts the others, so that the result does not depend on the order of the changes. */
const filterAndSort = <Value>(values: Readonly<Record<string, Value>>, isKept: (value: Value) => boolean) =>
  Object.fromEntries(
    Object.keys(values)
      .sort()
      .filter((name) => isKept(values[name]!))
      .map((name) => [name, values[name]!]),
  );

function addAmounts(total: Amounts | undefined, more: Amounts, sign: 1 | -1 = 1): Amounts {
  if (!total && sign === 1) return more;
  const sum: Record<string, Whole> = { ...total };
  for (const name in more) sum[name] = plus(sum[name] ?? 0, sign === 1 ? more[name]! : negated(more[name]!));
  return sum;
}

const negated = (value: Whole): Whole => (typeof value === 'number' ? -value : toWhole(-BigInt(value)));

const incomeBases: readonly string[] = [gatePrice, campaignSales];

/** The saving in minor units. For a sale, it is the income above that of selling alone. */
export const savedMinor = ({
  basis,
  baselineCost,
  jointCost,
}: Pick<SavingLine, 'basis' | 'baselineCost' | 'jointCost'>): number =>
  incomeBases.includes(basis) ? jointCost.minor - baselineCost.minor : baselineCost.minor - jointCost.minor;

const amountsOf = (line: SavingLine): Amounts => ({
  n: 1,
  baselineCost: line.baselineCost.minor,
  jointCost: line.jointCost.minor,
  saving: savedMinor(line),
  subsidy: line.subsidy?.minor ?? 0,
});

/** The part of the contracted saving that was not realised; see `leakageShape` for the formula. */
function leakageOf(contractedLine: SavingLine, realisedLine: SavingLine): Amounts {
  const keptShare = quantityToDecimal(realisedLine.quantity).div(contractedLine.quantity.value);
  const contracted = savedMinor(contractedLine);
  // The price of buying alone is fixed when a member commits. That of selling alone changes until goods are handed
  // over: `market` is what this change costs.
  const costAloneAtContract =
    contractedLine.basis === gatePrice
      ? rounded(keptShare.times(contractedLine.baselineCost.minor))
      : realisedLine.baselineCost.minor;
  return {
    n: 1,
    contracted,
    realised: savedMinor(realisedLine),
    volume: rounded(new Decimal(1).minus(keptShare).times(contracted)),
    market: plus(realisedLine.baselineCost.minor, negated(costAloneAtContract)),
  };
}

const rounded = (minor: Decimal): Whole => toWhole(minor.toFixed(0, Decimal.ROUND_HALF_UP));
