// What was saved within a period: by month, by joint action and by member.
import { Type, type Static } from '@sinclair/typebox';
import { orderBy } from 'es-toolkit';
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
import type { Currency, Fact, Instant } from '@jointly/kernel';
import { count, decimal, quotient } from '../figure';
import type { SavingLine } from './saving-line';
import { savings, type SavingsState } from './savings';
import { savingClass } from './savings-figures';
import { savedMinor } from './savings-sums';
import { pieceOf } from '../scope';

const id = Type.String({ title: 'ID' });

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
  'The realised savings of a period on one basis, of one class and in one currency. A saving counts when members are billed, and a correction when it is made.',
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
export interface SavingChange extends SavingLine {
  readonly recordedAt: Instant;
}

/** Turns facts, which state whole savings, into what each of them changed. */
export class SavingChanges {
  readonly all: SavingChange[] = [];
  private readonly parts = new Map<string, SavingsState>();

  take(fact: Fact & { readonly recordedAt: Instant }): void {
    if (fact.fact !== 'saving' || fact.stage !== 'REALISED') return;
    const [part, { recordedAt }] = [`${pieceOf(fact.action)}/${fact.enterprise}`, fact];
    const state = this.parts.get(part) ?? savings.initial;
    this.parts.set(part, savings.evolve(state, fact));
    const [before, after] = [Object.values(state), Object.values(this.parts.get(part)!)];
    for (const line of before) if (!after.includes(line)) this.all.push({ ...negated(line), recordedAt });
    for (const line of after) if (!before.includes(line)) this.all.push({ ...line, recordedAt });
  }
}

const negated = ({ baselineCost, jointCost, ...line }: SavingLine): SavingLine => ({
  ...line,
  baselineCost: { ...baselineCost, minor: -baselineCost.minor },
  jointCost: { ...jointCost, minor: -jointCost.minor },
});

/** Exact, even if a mistyped amount and its correction are too large for a number. */
const sumOf = (lines: readonly SavingLine[], minorOf: (line: SavingLine) => number): number =>
  Number(lines.reduce((sum, line) => sum + BigInt(minorOf(line)), 0n));

const spentOn = (lines: readonly SavingLine[]): number => sumOf(lines, ({ jointCost }) => jointCost.minor);

/** @param lines at least one, all in the same currency */
function amountsOf(lines: readonly SavingLine[]) {
  const { currency } = lines[0]!.baselineCost;
  const [alone, saved] = [sumOf(lines, ({ baselineCost }) => baselineCost.minor), sumOf(lines, savedMinor)];
  return {
    members: new Set(lines.map(({ enterprise }) => enterprise)).size,
    baselineCost: money(alone, currency),
    jointCost: money(spentOn(lines), currency),
    saving: money(saved, currency),
    rate: quotient(new Decimal(saved), new Decimal(alone)),
  };
}

/** The amounts of each group, the largest saving first. Groups that were taken back completely are left out. */
const grouped = (lines: readonly SavingChange[], keyOf: (line: SavingLine) => string) => {
  const groups = [...groupBy(lines, keyOf)]
    .map(([key, own]) => ({ key, own, sums: amountsOf(own) }))
    .filter(({ sums }) => sums.baselineCost.minor !== 0 || sums.jointCost.minor !== 0);
  return orderBy(groups, [(one) => one.sums.saving.minor], ['desc']);
};

/** @param monthEnds the first moment after each month of the period, which all changes lie within */
export const periodSavings = (changes: readonly SavingChange[], monthEnds: readonly Instant[]): PeriodSavings[] =>
  grouped(changes, (line) => `${line.basis} ${line.class} ${line.baselineCost.currency}`).map(({ own, sums }) => {
    const byMonth = groupBy(own, ({ recordedAt }) => monthEnds.find((end) => recordedAt < end) ?? '');
    return {
      basis: own[0]!.basis,
      class: own[0]!.class,
      ...sums,
      byMonth: monthEnds.map((end) => money(sumOf(byMonth.get(end) ?? [], savedMinor), sums.saving.currency)),
      byAction: grouped(own, ({ action }) => action.id).map((one) => ({ actionId: one.key, ...one.sums })),
      byMember: grouped(own, ({ enterprise }) => enterprise).map((one) => ({ enterpriseId: one.key, ...one.sums })),
    };
  });

/** Of the costs that are compared with any baseline, the share that has a hard one. A cost with two counts once. */
export function hardShare(changes: readonly SavingChange[], currency: Currency): string | null {
  const costs = changes.filter(
    ({ basis, jointCost }) => jointCost.currency === currency && basis !== gatePrice && basis !== campaignSales,
  );
  const largestOf = (lines: readonly SavingLine[]): number =>
    Math.max(0, ...[...groupBy(lines, ({ basis }) => basis).values()].map(spentOn));
  let [hard, all] = [0, 0];
  for (const part of groupBy(costs, ({ action, enterprise }) => `${pieceOf(action)}/${enterprise}`).values()) {
    hard += largestOf(part.filter((line) => line.class === 'HARD'));
    all += largestOf(part);
  }
  return quotient(new Decimal(hard), new Decimal(all));
}

/** What each member saved or gained against hard baselines, in minor units of this currency. */
export function savedByMember(changes: readonly SavingChange[], currency: Currency): Map<string, number> {
  const hard = changes.filter((line) => line.class === 'HARD' && line.jointCost.currency === currency);
  return new Map([...groupBy(hard, ({ enterprise }) => enterprise)].map(([id, own]) => [id, sumOf(own, savedMinor)]));
}
