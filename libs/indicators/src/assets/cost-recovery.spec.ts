import { Decimal, type Money } from '@jointly/kernel';
import { costRecovery, type CostAccount } from './cost-recovery';

const usd = (minor: number): Money => ({ minor, currency: 'USD' });

const year: CostAccount = {
  usageIncomeOfMembers: usd(3_200_00),
  usageIncomeOfOthers: usd(900_00),
  feeIncome: usd(50_00),
  runIncome: usd(0),
  runCosts: usd(0),
  fixedCosts: usd(1_200_00),
  variableCosts: usd(600_00),
  depreciation: usd(2_000_00),
  usedHours: new Decimal(400),
  usedUnits: new Decimal(8_000),
};

test('costRecovery divides income by cost, and gives the break-even tariff', () => {
  expect(costRecovery(year)).toEqual({
    usageIncomeOfMembers: usd(3_200_00),
    usageIncomeOfOthers: usd(900_00),
    feeIncome: usd(50_00),
    runIncome: usd(0),
    income: usd(4_150_00),
    fixedCosts: usd(1_200_00),
    variableCosts: usd(600_00),
    runCosts: usd(0),
    depreciation: usd(2_000_00),
    cost: usd(3_800_00),
    result: usd(350_00),
    recovery: '1.092105',
    breakEvenPerHour: '9.500000',
    breakEvenPerUnit: '0.475000',
    formulaVersion: 1,
  });
});

test('costRecovery of a borrowed machine counts running costs, and no depreciation', () => {
  const month: CostAccount = {
    ...year,
    usageIncomeOfMembers: usd(153_90),
    usageIncomeOfOthers: usd(0),
    feeIncome: usd(10_00),
    fixedCosts: usd(60_00),
    variableCosts: usd(24_00),
    depreciation: usd(0),
    usedHours: new Decimal(19),
    usedUnits: new Decimal('17.1'),
  };
  const breakEven = { breakEvenPerHour: '4.421053', breakEvenPerUnit: '4.912281' };
  expect(costRecovery(month)).toMatchObject({ income: usd(163_90), recovery: '1.951190', ...breakEven });
});

test('the break-even tariff is fixed plus variable costs, divided by the hours of use', () => {
  const variable = (hours: number) => usd(hours * 1_50);
  for (const hours of [1, 250, 2_000]) {
    const figure = costRecovery({ ...year, variableCosts: variable(hours), usedHours: new Decimal(hours) });
    expect(figure.breakEvenPerHour).toBe((3_200 / hours + 1.5).toFixed(6));
  }
});

test('costRecovery adds the income and costs of joint production runs without changing the break-even tariff', () => {
  const figure = costRecovery({ ...year, runIncome: usd(500_00), runCosts: usd(500_00) });
  expect(figure).toMatchObject({
    runIncome: usd(500_00),
    income: usd(4_650_00),
    runCosts: usd(500_00),
    cost: usd(4_300_00),
  });
  expect(figure).toMatchObject({ result: usd(350_00), recovery: '1.081395', breakEvenPerHour: '9.500000' });
});

test('costRecovery gives a negative result if costs exceed income', () => {
  const figure = costRecovery({
    ...year,
    usageIncomeOfMembers: usd(100_00),
    usageIncomeOfOthers: usd(0),
    feeIncome: usd(0),
  });
  expect(figure).toMatchObject({ result: usd(-3_700_00), recovery: '0.026316' });
});

test('recovery is null without costs, and the break-even tariff is null without use', () => {
  const nothing = { fixedCosts: usd(0), variableCosts: usd(0), depreciation: usd(0) };
  expect(costRecovery({ ...year, ...nothing }).recovery).toBeNull();
  const unused = costRecovery({ ...year, usedHours: new Decimal(0), usedUnits: null });
  expect(unused).toMatchObject({ breakEvenPerHour: null, breakEvenPerUnit: null });
});
