import type { Decimal } from '@jointly/kernel';
import { moneyToDecimal } from '@jointly/kernel';
import type { OwnershipCost } from '../events/schemas';

/** The cost of one unit of use for somebody who owns such an asset alone, in major units with 6 decimals. */
export function ownershipRate(cost: OwnershipCost): Decimal {
  const [price, salvage] = [moneyToDecimal(cost.price), moneyToDecimal(cost.salvage)];
  const fixed = moneyToDecimal(cost.fixedPerYear);
  const wear = price.minus(salvage).div(cost.lifeYears);
  // The asset's average value is the mean of price and salvage value. The owner pays or loses interest on it.
  const capital = price.plus(salvage).div(2).times(cost.capitalRate);
  return wear.plus(capital).plus(fixed).div(cost.annualUnits).plus(cost.variablePerUnit.amount).toDecimalPlaces(6);
}
