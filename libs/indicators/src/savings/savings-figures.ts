import { Type, type Static } from '@sinclair/typebox';
import {
  money,
  moneySchema,
  moneyToDecimal,
  named,
  nullable,
  described,
  subtractMoney,
  enumSchema,
  type Currency,
  type Money,
  type SavingStage,
} from '@jointly/kernel';
import { computed, count, decimal, quotient, ratio, type Ratio } from '../figure';
import { savedMinor, type SavingsSums } from './savings-sums';
import type { SavingLine } from './saving-line';

const stageShape = named(
  'StageSaving',
  'Savings at one stage. Negative ones are shown as they are.',
  Type.Object({
    n: described(count, 'Enterprises’ parts in actions that it sums up; each booking of a shared asset is one.'),
    baselineCost: described(moneySchema, 'What it would have cost alone or, of a sale, brought.'),
    jointCost: described(moneySchema, 'What it costs jointly, landed or, of a sale, brings.'),
    saving: described(moneySchema, 'The difference.'),
    subsidy: described(moneySchema, 'What of the joint cost others paid, such as a municipality: no saving.'),
    rate: nullable(
      decimal,
      'The saving as a share of the baseline cost, 6 digits: never a mean of rates. Null without a baseline cost.',
    ),
  }),
);
type StageFigure = Static<typeof stageShape>;

/**
 * C − R = (b − l_award)·(q_c − q_a) + (l_actual − l_award)·q_a. C and R are the contracted and the realised saving, b
 * is the price of buying alone, l is the joint price with all costs, and q_c and q_a are the committed and the accepted
 * quantity. The volume term is rounded and the price term is the remainder, so that the shown figures add up exactly.
 */
const leakageShape = named(
  'Leakage',
  'Where contracted savings went: volume and price add up to the difference.',
  Type.Object({
    n: described(count, 'Parts both contracted and realised; what is still under way has leaked nothing.'),
    contracted: described(moneySchema, 'The saving at the prices that were agreed.'),
    realised: described(moneySchema, 'The saving at the prices that were invoiced.'),
    volume: described(moneySchema, 'Lost because less was received, or handed over, than committed.'),
    price: described(moneySchema, 'Lost because it came out dearer than awarded, or brought less.'),
    market: described(moneySchema, 'Of a sale: lost because traders paid more at the gate by then.'),
  }),
);
type Leakage = Static<typeof leakageShape>;

export const savingClass = enumSchema('SavingClass', 'How far a saving’s baseline can be trusted.', {
  HARD: 'A price that was quoted or paid independently of the offers.',
  SOFT: 'A price that somebody could have chosen to suit.',
});

/** One entry for each basis, class and currency. */
export const savingsShape = named(
  'Savings',
  'Savings on one basis. Hard and soft ones are never added up.',
  Type.Object({
    basis: described(
      Type.String(),
      'A BaselineBasis; GATE_PRICE for what selling together gained, CAMPAIGN_SALES for what was sold because of a campaign.',
    ),
    class: described(savingClass, 'How far it can be trusted.'),
    estimated: nullable(stageShape, 'When members committed.'),
    contracted: nullable(stageShape, 'When the purchase was confirmed, or the buyer’s contract approved.'),
    realised: nullable(
      stageShape,
      'After invoices were allocated, on what was accepted; of a sale, once the buyer has paid.',
    ),
    verified: nullable(stageShape, 'Realised, and verified by another person.'),
    leakage: nullable(leakageShape, 'From contracted to realised.'),
    // The time, the last event and the formula version for which it was computed.
    ...computed,
  }),
);

export interface SavingsFigure extends Omit<Static<typeof savingsShape>, keyof typeof computed> {
  readonly currency: Currency;
  /** How many of the realised savings are verified. */
  readonly verification: Ratio;
}

/** The figures of these sums, one for each basis, class and currency. */
export const savingsFigures = (sums: SavingsSums): readonly SavingsFigure[] =>
  Object.keys(sums)
    .sort()
    .map((group) => groupFigure(group, sums[group]!));

type GroupSums = SavingsSums[string];

/** The figure for one group of `SavingsSums`, whose key consists of basis, class and currency. */
function groupFigure(group: string, sums: GroupSums): SavingsFigure {
  const [basis, kind, currency] = group.split(' ') as [string, SavingLine['class'], Currency];
  const stages = {
    estimated: stageFigure(sums, 'ESTIMATED', currency),
    contracted: stageFigure(sums, 'CONTRACTED', currency),
    realised: stageFigure(sums, 'REALISED', currency),
    verified: stageFigure(sums, 'VERIFIED', currency),
  };
  // BOTH counts the savings that are realised and verified.
  const verification = ratio(Number(sums['BOTH']?.['n'] ?? 0), stages.realised?.n ?? 0);
  return { basis, class: kind, currency, ...stages, leakage: leakage(sums, currency), verification };
}

function stageFigure(sums: GroupSums, stage: SavingStage, currency: Currency): StageFigure | null {
  const found = sums[stage];
  if (!found) return null;
  const amount = (field: string) => money(Number(found[field]), currency);
  const baselineCost = amount('baselineCost');
  const saving = amount('saving');
  const rate = quotient(moneyToDecimal(saving), moneyToDecimal(baselineCost));
  const n = Number(found['n']);
  return { n, baselineCost, jointCost: amount('jointCost'), saving, subsidy: amount('subsidy'), rate };
}

function leakage({ LEAKAGE: found }: GroupSums, currency: Currency): Leakage | null {
  if (!found) return null;
  const amount = (field: string) => money(Number(found[field]), currency);
  const contracted = amount('contracted');
  const realised = amount('realised');
  const volume = amount('volume');
  const market = amount('market');
  const price = subtractMoney(subtractMoney(subtractMoney(contracted, realised), volume), market);
  return { n: Number(found['n']), contracted, realised, volume, price, market };
}

/** The saving. For a sale, it is the income above that of selling alone. */
export const savingOf = (line: Parameters<typeof savedMinor>[0]): Money =>
  money(savedMinor(line), line.baselineCost.currency);
