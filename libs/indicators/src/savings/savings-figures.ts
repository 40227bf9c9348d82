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
import { sortBy } from 'es-toolkit';
import { computed, count, decimal, quotient, ratio, type Ratio } from '../figure';
import { savedMinor, type SavingsSums } from './savings-sums';
import type { SavingLine } from './saving-line';

// Defines the savings figures that the API shows, and builds them from stored sums. A saving is measured against a
// baseline: what the same things would have cost alone. The `basis` says what kind of price the baseline is. Each
// saving passes through four stages: estimated, contracted, realised and verified.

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
 * Leakage is the part of a contracted saving that was not realised. For a purchase, it has two causes:
 * - volume = (price alone − awarded price) × (committed quantity − accepted quantity)
 * - price = (actual price − awarded price) × accepted quantity
 *
 * The awarded and the actual price include all costs. The volume term is rounded and the price term is the remainder,
 * so that the shown figures add up exactly.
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

/** Turns stored sums into the figures that the API shows, one for each basis, class and currency. */
export function savingsFigures(sums: SavingsSums): readonly SavingsFigure[] {
  const groups = sortBy(Object.entries(sums), [([group]) => group]);
  return groups.map(([group, groupSums]) => buildGroupFigure(group, groupSums));
}

type GroupSums = SavingsSums[string];

/** The figure for one group of `SavingsSums`, whose key consists of basis, class and currency. */
function buildGroupFigure(group: string, sums: GroupSums): SavingsFigure {
  const [basis, baselineClass, currency] = group.split(' ') as [string, SavingLine['class'], Currency];
  const stages = {
    estimated: buildStageFigure(sums, 'ESTIMATED', currency),
    contracted: buildStageFigure(sums, 'CONTRACTED', currency),
    realised: buildStageFigure(sums, 'REALISED', currency),
    verified: buildStageFigure(sums, 'VERIFIED', currency),
  };
  // BOTH counts the savings that are realised and verified.
  const verification = ratio(Number(sums['BOTH']?.['n'] ?? 0), stages.realised?.n ?? 0);
  return { basis, class: baselineClass, currency, ...stages, leakage: buildLeakage(sums, currency), verification };
}

function buildStageFigure(sums: GroupSums, stage: SavingStage, currency: Currency): StageFigure | null {
  const amounts = sums[stage];
  if (!amounts) return null;
  const amount = (field: string) => money(Number(amounts[field]), currency);
  const baselineCost = amount('baselineCost');
  const saving = amount('saving');
  const rate = quotient(moneyToDecimal(saving), moneyToDecimal(baselineCost));
  const n = Number(amounts['n']);
  return { n, baselineCost, jointCost: amount('jointCost'), saving, subsidy: amount('subsidy'), rate };
}

function buildLeakage(sums: GroupSums, currency: Currency): Leakage | null {
  const amounts = sums['LEAKAGE'];
  if (!amounts) return null;
  const amount = (field: string) => money(Number(amounts[field]), currency);
  const contracted = amount('contracted');
  const realised = amount('realised');
  const volume = amount('volume');
  const market = amount('market');
  const totalLeakage = subtractMoney(contracted, realised);
  // The price accounts for all that volume and market don't explain.
  const price = subtractMoney(subtractMoney(totalLeakage, volume), market);
  return { n: Number(amounts['n']), contracted, realised, volume, price, market };
}

/** Returns a line's saving as money. For a sale, it is the income above that of selling alone. */
export const calculateSaving = (line: Parameters<typeof savedMinor>[0]): Money =>
  money(savedMinor(line), line.baselineCost.currency);
