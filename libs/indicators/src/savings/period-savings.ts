// What was saved within a period: by month, by joint action and by member. A saving is measured against a baseline:
// what the same things would have cost alone. The `basis` says what kind of price the baseline is, and the `class` says
// whether the baseline has independent proof (HARD) or not (SOFT).
import { Type, type Static } from '@sinclair/typebox';
import { orderBy, sumBy } from 'es-toolkit';
import {
  campaignSales,
  Decimal,
  described,
  gatePrice,
  groupBy,
  ifSet,
  money,
  moneySchema,
  named,
  nullable,
  orThrow,
} from '@jointly/kernel';
import type { Currency, Instant } from '@jointly/kernel';
import { count, decimal, id, quotient } from '../figure';
import type { SavingLine } from './saving-line';
import { savingClass } from './savings-figures';
import { savedMinor } from './savings-sums';
import { actionKey } from '../scope';

const amounts = {
  baselineCost: described(moneySchema, 'What it would have cost alone. For a sale, what it would have earned.'),
  jointCost: described(moneySchema, 'What it cost together. For a sale, what it earned.'),
  saving: described(moneySchema, 'The difference in favour of the members.'),
  rate: nullable(decimal, 'The saving as a share of the baseline cost, with 6 digits. Null without a baseline cost.'),
};
const members = described(count, 'The number of members whose savings it adds up.');

const actionSavingsShape = named(
  'ActionSavings',
  'What one joint action saved in a period.',
  Type.Object({ actionId: described(id, 'The joint action that made the saving.'), members, ...amounts }),
);

const memberSavingsShape = named(
  'MemberSavings',
  'What one member saved in a period.',
  Type.Object({ enterpriseId: described(id, 'The member that made the saving.'), ...amounts }),
);

export const periodSavingsShape = named(
  'PeriodSavings',
  'The realised savings of a period on one basis, of one class and in one currency. A saving counts on the day of its delivery or use. With `start` and `end`, it counts when members are billed, and a correction when it is made.',
  Type.Object({
    basis: described(Type.String(), 'What the costs are compared with, as in `Savings.basis`.'),
    class: described(savingClass, 'Whether the comparison has independent proof.'),
    members,
    ...amounts,
    byMonth: described(Type.Array(moneySchema), 'What each of the period’s `months` added.'),
    byAction: described(Type.Array(actionSavingsShape), 'The joint actions, the largest saving first.'),
    byMember: described(Type.Array(memberSavingsShape), 'The members, the largest saving first.'),
  }),
);
type PeriodSavings = Static<typeof periodSavingsShape>;

/** A realised saving that was added or taken away. One that was taken away has negative amounts. */
export interface SavingChange extends Omit<SavingLine, 'factId' | 'stage' | 'baseline' | 'quantity'> {
  readonly recordedAt: Instant;
}

/**
 * Lists what one fact changed, given the lines before and after it. A fact states a whole saving, so a correction from
 * 100 to 80 gives two changes: −100 and +80. Unchanged lines are the same objects in both lists, so
 * comparing by identity finds the removed and the added lines.
 */
export function savingChanges(before: Lines, after: Lines, recordedAt: Instant): SavingChange[] {
  const removedLines = listRealisedExcept(before, after).map(negated);
  return [...removedLines, ...listRealisedExcept(after, before)].map((line) => {
    const { action, enterprise, basis, baselineCost, jointCost, subsidy, tax } = line;
    return {
      action,
      enterprise,
      basis,
      class: line.class,
      baselineCost,
      jointCost,
      ...ifSet({ subsidy, tax }),
      recordedAt,
    };
  });
}

type Lines = readonly SavingLine[];

const listRealisedExcept = (lines: Lines, excepted: Lines) =>
  lines.filter((line) => line.stage === 'REALISED' && !excepted.includes(line));

const negated = ({ baselineCost, jointCost, tax, ...line }: SavingLine): SavingLine => ({
  ...line,
  ...(tax !== undefined && { tax: -tax }),
  baselineCost: { ...baselineCost, minor: -baselineCost.minor },
  jointCost: { ...jointCost, minor: -jointCost.minor },
});

/** Adds up as BigInt, since a mistyped amount and its correction can be too large for a number to hold exactly. */
const addUp = (lines: readonly SavingChange[], minorOf: (line: SavingChange) => number): number =>
  Number(lines.reduce((sum, line) => sum + BigInt(minorOf(line)), 0n));

const addUpSavings = (lines: readonly SavingChange[]): number => addUp(lines, savedMinor);

/** Earlier releases counted the suppliers' tax in a purchase as a cost. */
export const addUpAfterTax = (changes: readonly SavingChange[]): number =>
  addUpSavings(changes) - sumBy(changes, ({ tax = 0 }) => tax);

/** Earlier releases counted the gain of every sale as hard. */
export const findFormerClass = (change: SavingChange) => (change.action.kind === 'jointSale' ? 'HARD' : change.class);

const sumJointCost = (lines: readonly SavingChange[]): number => addUp(lines, ({ jointCost }) => jointCost.minor);

/** @param lines at least one, all in the same currency */
function sumAmounts(lines: readonly SavingChange[]) {
  const { currency } = orThrow(lines[0], 'the first change of a group').baselineCost;
  const baselineMinor = addUp(lines, ({ baselineCost }) => baselineCost.minor);
  const savingMinor = addUpSavings(lines);
  return {
    members: new Set(lines.map(({ enterprise }) => enterprise)).size,
    baselineCost: money(baselineMinor, currency),
    jointCost: money(sumJointCost(lines), currency),
    saving: money(savingMinor, currency),
    rate: quotient(new Decimal(savingMinor), new Decimal(baselineMinor)),
  };
}

/** Changes that have the same key, with their sums. */
interface ChangeGroup {
  readonly key: string;
  readonly changes: readonly SavingChange[];
  readonly sums: ReturnType<typeof sumAmounts>;
}

/** Groups changes and adds each group up, the largest saving first. Groups that cancel out are left out. */
function sumByKey(lines: readonly SavingChange[], keyOf: (line: SavingChange) => string): ChangeGroup[] {
  const groups = [...groupBy(lines, keyOf)]
    .map(([key, changes]) => ({ key, changes, sums: sumAmounts(changes) }))
    .filter(({ sums }) => sums.baselineCost.minor !== 0 || sums.jointCost.minor !== 0);
  return orderBy(groups, [({ sums }) => sums.saving.minor], ['desc']);
}

/**
 * Returns the savings of a period, with one entry for each basis, class and currency.
 * @param monthEnds the first moment after each month of the period, which all changes lie within
 */
export function periodSavings(changes: readonly SavingChange[], monthEnds: readonly Instant[]): PeriodSavings[] {
  const groups = sumByKey(changes, (line) => `${line.basis} ${line.class} ${line.baselineCost.currency}`);
  return groups.map((group) => breakDown(group, monthEnds));
}

/** Breaks the savings of one basis, class and currency down by month, by joint action and by member. */
function breakDown({ changes, sums }: ChangeGroup, monthEnds: readonly Instant[]): PeriodSavings {
  const firstChange = orThrow(changes[0], 'the first change of a group');
  const findMonthEnd = ({ recordedAt }: SavingChange) => monthEnds.find((end) => recordedAt < end) ?? '';
  const changesByMonth = groupBy(changes, findMonthEnd);
  const savedMinorByMonth = monthEnds.map((end) => addUpSavings(changesByMonth.get(end) ?? []));
  const actionGroups = sumByKey(changes, ({ action }) => action.id);
  const memberGroups = sumByKey(changes, ({ enterprise }) => enterprise);
  return {
    basis: firstChange.basis,
    class: firstChange.class,
    ...sums,
    byMonth: savedMinorByMonth.map((minor) => money(minor, sums.saving.currency)),
    byAction: actionGroups.map((group) => ({ actionId: group.key, ...group.sums })),
    byMember: memberGroups.map((group) => ({ enterpriseId: group.key, ...group.sums })),
  };
}

/**
 * Returns what one purchase cost. A purchase that is compared with several baselines has a line for each, and each
 * repeats its cost. So the cost is the largest total of one basis, and not the sum of all lines.
 */
function costCountedOnce(linesOfPurchase: readonly SavingChange[]): number {
  const linesByBasis = groupBy(linesOfPurchase, ({ basis }) => basis);
  const costOfEachBasis = [...linesByBasis.values()].map(sumJointCost);
  return Math.max(0, ...costOfEachBasis);
}

/** Returns the share of all compared spending that has a hard baseline, or null if no spending was compared. */
export function hardShare(changes: readonly SavingChange[], currency: Currency): string | null {
  // Lines against gate prices and campaign sales hold income, not spending.
  const isSpending = ({ basis }: SavingChange) => basis !== gatePrice && basis !== campaignSales;
  const costs = changes.filter((change) => change.jointCost.currency === currency && isSpending(change));
  const costsByPurchase = groupBy(costs, ({ action, enterprise }) => `${actionKey(action)}/${enterprise}`);
  let hardCost = 0;
  let comparedCost = 0;
  for (const lines of costsByPurchase.values()) {
    hardCost += costCountedOnce(lines.filter((line) => line.class === 'HARD'));
    comparedCost += costCountedOnce(lines);
  }
  return quotient(new Decimal(hardCost), new Decimal(comparedCost));
}
