import { Type, type Static } from '@sinclair/typebox';
import {
  addMoney,
  moneySchema,
  moneyToDecimal,
  named,
  nullable,
  described,
  subtractMoney,
  type Decimal,
} from '@jointly/kernel';
import { computed, decimal, quotient } from '../figure';

/** The income and costs of a shared asset over a period. */
export interface CostAccount extends Pick<
  CostRecovery,
  | 'usageIncomeOfMembers'
  | 'usageIncomeOfOthers'
  | 'feeIncome'
  | 'runIncome'
  | 'fixedCosts'
  | 'variableCosts'
  | 'runCosts'
  | 'depreciation'
> {
  /** Hours of use that were charged by the tariff, without joint runs. */
  readonly usedHours: Decimal;
  /** Units on the meter, as billed; null if there is no meter. */
  readonly usedUnits: Decimal | null;
}

export const costRecoveryShape = named(
  'CostRecovery',
  'Whether the income from an asset covers its costs.',
  Type.Object({
    usageIncomeOfMembers: described(moneySchema, 'What members paid for use by the tariff, corrections included.'),
    usageIncomeOfOthers: described(moneySchema, 'What others paid for use by the tariff, corrections included.'),
    feeIncome: described(moneySchema, 'Fees for no-shows and late releases.'),
    runIncome: described(moneySchema, 'What the participants of joint runs were charged.'),
    income: described(moneySchema, 'The total income: from use, fees and joint runs.'),
    fixedCosts: described(moneySchema, 'What would have been spent without any use.'),
    variableCosts: described(moneySchema, 'What grew with use.'),
    runCosts: described(moneySchema, 'The cost of joint runs, which their participants pay.'),
    depreciation: described(moneySchema, 'The loss in value, which is the same for each year.'),
    cost: described(moneySchema, 'The total cost: fixed and variable costs, joint runs and depreciation.'),
    result: described(moneySchema, 'Income less cost. Negative if the income does not cover the cost.'),
    recovery: nullable(decimal, 'Income divided by cost, with 6 digits. Null if there was no cost.'),
    breakEvenPerHour: nullable(
      decimal,
      'The price of an hour by the tariff at which income would have covered cost, in major units with 6 digits. Joint runs are left out, since their participants pay for them. Null if there was no use.',
    ),
    breakEvenPerUnit: nullable(decimal, 'The same for one unit on the meter. Null if there is no meter or no use.'),
    formulaVersion: computed.formulaVersion,
  }),
);
export type CostRecovery = Readonly<Static<typeof costRecoveryShape>>;

/**
 * Calculates whether the income from shared equipment covers its costs, as textbooks on machinery cost define it.
 *
 * Cost recovery is the total income divided by the total cost. The break-even tariff is the cost of use divided by the
 * hours of use: fixed costs of 600, variable costs of 200 and a depreciation of 200 over 50 hours give 20 an hour.
 * Joint runs are left out of the break-even tariff, since their participants pay for them.
 */
export function costRecovery({ usedHours, usedUnits, ...sums }: CostAccount): CostRecovery {
  const income = [sums.usageIncomeOfMembers, sums.usageIncomeOfOthers, sums.feeIncome, sums.runIncome].reduce(addMoney);
  const costOfUse = [sums.fixedCosts, sums.variableCosts, sums.depreciation].reduce(addMoney);
  const cost = addMoney(costOfUse, sums.runCosts);
  return {
    ...sums,
    income,
    cost,
    result: subtractMoney(income, cost),
    recovery: quotient(moneyToDecimal(income), moneyToDecimal(cost)),
    breakEvenPerHour: quotient(moneyToDecimal(costOfUse), usedHours),
    breakEvenPerUnit: usedUnits && quotient(moneyToDecimal(costOfUse), usedUnits),
    formulaVersion: 1,
  };
}
