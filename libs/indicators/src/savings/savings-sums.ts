import { campaignSales, Decimal, gatePrice, groupBy, orThrow, quantityToDecimal } from '@jointly/kernel';
import { mapValues, sortBy } from 'es-toolkit';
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

type Lines = readonly SavingLine[];

/** Adds up savings for each basis, class and currency. */
export function sumSavingLines(lines: Lines): SavingsSums {
  const sums: OpenSums = {};
  for (const linesOfSaving of groupBy(lines, savingKey).values()) addLines(sums, linesOfSaving, [], 1);
  return sums;
}

/**
 * Returns the total after the lines of one enterprise in one joint action, or in a part of it, have changed. Lines
 * that are in both lists are not added up again.
 */
export function changedSums(total: SavingsSums, before: Lines, after: Lines): SavingsSums {
  const sums = mapValues(total, (stages) => ({ ...stages }));
  addLines(sums, after, before, 1);
  addLines(sums, before, after, -1);
  for (const [group, stages] of Object.entries(sums)) sums[group] = filterAndSort(stages, ({ n }) => n !== 0);
  return filterAndSort(sums, (stages) => Object.keys(stages).length > 0);
}

type OpenSums = Record<string, Record<string, Amounts>>;

/** Adds or subtracts the lines of one saving, except for what follows from the `unchanged` lines alone. */
function addLines(sums: OpenSums, lines: Lines, unchanged: Lines, sign: 1 | -1): void {
  const add = (line: SavingLine, name: string, amounts: Amounts): void => {
    const stages = (sums[groupKey(line)] ??= {});
    stages[name] = addAmounts(stages[name], amounts, sign);
  };
  for (const line of lines) {
    const isChanged = !unchanged.includes(line);
    if (isChanged) add(line, line.stage, toAmounts(line));
    if (line.stage !== 'CONTRACTED' && line.stage !== 'VERIFIED') continue;
    const realised = lines.find((later) => later.stage === 'REALISED' && groupKey(later) === groupKey(line));
    if (!realised || (!isChanged && unchanged.includes(realised))) continue;
    if (line.stage === 'CONTRACTED') add(line, 'LEAKAGE', calculateLeakage(line, realised));
    else add(line, 'BOTH', { n: 1 });
  }
}

/** Leaves out empty sums, and sorts the others, so that the result does not depend on the order of the changes. */
function filterAndSort<Value>(values: Record<string, Value>, hasContent: (value: Value) => boolean) {
  const names = Object.keys(values);
  const isSorted = names.every((name, place) => name <= (names[place + 1] ?? name));
  if (isSorted && Object.values(values).every(hasContent)) return values;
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
  const contracted = savedMinor(contractedLine);
  const realised = savedMinor(realisedLine);
  const isSale = contractedLine.basis === gatePrice;
  const isBoughtInFull = !isSale && realisedLine.quantity.value === contractedLine.quantity.value;
  if (isBoughtInFull) return { n: 1, contracted, realised, volume: 0, market: 0 };
  const realisedShare = quantityToDecimal(realisedLine.quantity).div(contractedLine.quantity.value);
  const unrealisedShare = new Decimal(1).minus(realisedShare);
  // The price of buying alone is fixed when a member commits, so `market` is 0 for a purchase. A sale is compared with
  // the gate price, which traders pay. That price changes until the goods are handed over, and `market` is the part of
  // the gain that this change took away.
  const baselineAtContractPrice = isSale
    ? rounded(realisedShare.times(contractedLine.baselineCost.minor))
    : realisedLine.baselineCost.minor;
  return {
    n: 1,
    contracted,
    realised,
    volume: rounded(unrealisedShare.times(contracted)),
    market: plus(realisedLine.baselineCost.minor, negated(baselineAtContractPrice)),
  };
}

const rounded = (minor: Decimal): ExactInteger => toExactInteger(minor.toFixed(0, Decimal.ROUND_HALF_UP));
