import { campaignSales, Decimal, gatePrice, groupBy, quantityToDecimal, type SavingStage } from '@jointly/kernel';
import type { SavingLine } from './saving-line';
import { pieceOf } from '../scope';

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
  return whole(BigInt(a) + BigInt(b));
}

const whole = (exact: bigint | string): Whole => (Number.isSafeInteger(Number(exact)) ? Number(exact) : `${exact}`);

const groupOf = ({ basis, class: kind, baselineCost }: SavingLine): string =>
  `${basis} ${kind} ${baselineCost.currency}`;

/** The same for all stages of what one enterprise saves in one joint action, or in a part of it. */
const partOf = ({ action, enterprise }: SavingLine): string => `${pieceOf(action)}/${enterprise}`;

export function sumsOf(lines: readonly SavingLine[]): SavingsSums {
  const sums: Record<string, Record<string, Amounts>> = {};
  for (const [group, own] of groupBy(lines, groupOf)) {
    const stages: Record<string, Amounts> = (sums[group] = {});
    const add = (stage: string, amounts: Amounts) => (stages[stage] = added(stages[stage], amounts));
    for (const line of own) add(line.stage, amountsOf(line));
    for (const part of groupBy(own, partOf).values()) {
      const lineAt = (stage: SavingStage) => part.find((line) => line.stage === stage);
      const [contracted, realised] = [lineAt('CONTRACTED'), lineAt('REALISED')];
      if (contracted && realised) add('LEAKAGE', leakageOf(contracted, realised));
      if (realised && lineAt('VERIFIED')) add('BOTH', { n: 1 });
    }
  }
  return sums;
}

/** The total after one part of it has changed. */
export const changedSums = (total: SavingsSums, before: SavingsSums, after: SavingsSums): SavingsSums =>
  addedSums(addedSums(total, after), before, -1);

function addedSums(total: SavingsSums, more: SavingsSums, times: 1 | -1 = 1): SavingsSums {
  const sums = { ...total };
  for (const group in more) {
    const stages = { ...sums[group] };
    for (const stage in more[group]) stages[stage] = added(stages[stage], more[group][stage]!, times);
    sums[group] = sorted(stages, ({ n }) => n !== 0);
  }
  return sorted(sums, (stages) => Object.keys(stages).length > 0);
}

/** Leaves out empty sums, and sorts the others, so that the result does not depend on the order of the changes. */
const sorted = <Value>(values: Readonly<Record<string, Value>>, isKept: (value: Value) => boolean) =>
  Object.fromEntries(
    Object.keys(values)
      .sort()
      .filter((name) => isKept(values[name]!))
      .map((name) => [name, values[name]!]),
  );

function added(total: Amounts | undefined, more: Amounts, times: 1 | -1 = 1): Amounts {
  if (!total && times === 1) return more;
  const sum: Record<string, Whole> = { ...total };
  for (const name in more) sum[name] = plus(sum[name] ?? 0, times === 1 ? more[name]! : negated(more[name]!));
  return sum;
}

const negated = (value: Whole): Whole => (typeof value === 'number' ? -value : whole(-BigInt(value)));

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

const rounded = (minor: Decimal): Whole => whole(minor.toFixed(0, Decimal.ROUND_HALF_UP));
