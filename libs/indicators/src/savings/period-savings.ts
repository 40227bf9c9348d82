// What was saved within a period: by month, by joint action and by member.
import { Type, type Static } from '@sinclair/typebox';
import { difference, omit, orderBy } from 'es-toolkit';
import {
  campaignSales,
  Decimal,
  described,
  gatePrice,
  groupBy,
  money,
  moneySchema,
  named,
  nullable,
} from '@jointly/kernel';
import type { Currency, Instant } from '@jointly/kernel';
import { count, decimal, id, quotient } from '../figure';
import type { SavingLine } from './saving-line';
import type { SavingsState } from './savings';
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

const ofActionShape = named(
  'ActionSavings',
  'What one joint action saved in a period.',
  Type.Object({ actionId: described(id, 'The joint action that made the saving.'), members, ...amounts }),
);

const ofMemberShape = named(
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
    byAction: described(Type.Array(ofActionShape), 'The joint actions, the largest saving first.'),
    byMember: described(Type.Array(ofMemberShape), 'The members, the largest saving first.'),
  }),
);
type PeriodSavings = Static<typeof periodSavingsShape>;

/** A realised saving that was added or taken away. One that was taken away has negative amounts. */
export interface SavingChange extends Omit<SavingLine, 'factId' | 'stage' | 'baseline' | 'quantity'> {
  readonly recordedAt: Instant;
}

/**
 * Facts state whole savings. This is what one of them changed. `evolve` keeps the objects of the lines that it does not
 * change, so comparing by identity finds the lines that the fact removed, and those that it added.
 */
export function savingChanges(before: SavingsState, after: SavingsState, recordedAt: Instant): SavingChange[] {
  if (before === after) return [];
  const onlyIn = (one: SavingsState, other: SavingsState) => difference(Object.values(one), Object.values(other));
  return [...onlyIn(before, after).map(negated), ...onlyIn(after, before)]
    .filter(({ stage }) => stage === 'REALISED')
    .map((line) => ({ ...omit(line, ['factId', 'stage', 'baseline', 'quantity']), recordedAt }));
}

const negated = ({ baselineCost, jointCost, ...line }: SavingLine): SavingLine => ({
  ...line,
  baselineCost: { ...baselineCost, minor: -baselineCost.minor },
  jointCost: { ...jointCost, minor: -jointCost.minor },
});

/** Adds up as BigInt, since a mistyped amount and its correction can be too large for a number to hold exactly. */
const addUp = (lines: readonly SavingChange[], minorOf: (line: SavingChange) => number): number =>
  Number(lines.reduce((sum, line) => sum + BigInt(minorOf(line)), 0n));

export const addUpSavings = (lines: readonly SavingChange[]): number => addUp(lines, savedMinor);

const sumJointCost = (lines: readonly SavingChange[]): number => addUp(lines, ({ jointCost }) => jointCost.minor);

/** @param lines at least one, all in the same currency */
function sumAmounts(lines: readonly SavingChange[]) {
  const { currency } = lines[0]!.baselineCost;
  const alone = addUp(lines, ({ baselineCost }) => baselineCost.minor);
  const saved = addUpSavings(lines);
  return {
    members: new Set(lines.map(({ enterprise }) => enterprise)).size,
    baselineCost: money(alone, currency),
    jointCost: money(sumJointCost(lines), currency),
    saving: money(saved, currency),
    rate: quotient(new Decimal(saved), new Decimal(alone)),
  };
}

/** The amounts of each group, the largest saving first. Groups that were taken back completely are left out. */
const totalsBy = (lines: readonly SavingChange[], keyOf: (line: SavingChange) => string) => {
  const groups = [...groupBy(lines, keyOf)]
    .map(([key, group]) => ({ key, group, sums: sumAmounts(group) }))
    .filter(({ sums }) => sums.baselineCost.minor !== 0 || sums.jointCost.minor !== 0);
  return orderBy(groups, [(one) => one.sums.saving.minor], ['desc']);
};

/** @param monthEnds the first moment after each month of the period, which all changes lie within */
export const periodSavings = (changes: readonly SavingChange[], monthEnds: readonly Instant[]): PeriodSavings[] =>
  totalsBy(changes, (line) => `${line.basis} ${line.class} ${line.baselineCost.currency}`).map(({ group, sums }) => {
    const byMonth = groupBy(group, ({ recordedAt }) => monthEnds.find((end) => recordedAt < end) ?? '');
    return {
      basis: group[0]!.basis,
      class: group[0]!.class,
      ...sums,
      byMonth: monthEnds.map((end) => money(addUpSavings(byMonth.get(end) ?? []), sums.saving.currency)),
      byAction: totalsBy(group, ({ action }) => action.id).map((one) => ({ actionId: one.key, ...one.sums })),
      byMember: totalsBy(group, ({ enterprise }) => enterprise).map((one) => ({ enterpriseId: one.key, ...one.sums })),
    };
  });

/** Of the spending that is compared with any baseline, the share that is compared with a hard one. */
export function hardShare(changes: readonly SavingChange[], currency: Currency): string | null {
  // Lines against gate prices and campaign sales hold income, not spending.
  const costs = changes.filter(
    ({ basis, jointCost }) => jointCost.currency === currency && basis !== gatePrice && basis !== campaignSales,
  );
  // A purchase that is compared with several baselines has a line for each, and each repeats its cost. So the cost is
  // the largest total of one basis, and not the sum of all lines.
  const costCountedOnce = (lines: readonly SavingChange[]): number =>
    Math.max(0, ...[...groupBy(lines, ({ basis }) => basis).values()].map(sumJointCost));
  let hard = 0;
  let all = 0;
  for (const part of groupBy(costs, ({ action, enterprise }) => `${actionKey(action)}/${enterprise}`).values()) {
    hard += costCountedOnce(part.filter((line) => line.class === 'HARD'));
    all += costCountedOnce(part);
  }
  return quotient(new Decimal(hard), new Decimal(all));
}
