// A baseline is a rate that the use of a shared asset is compared with, to measure what members save.
import type { Decimal } from '@jointly/kernel';
import { moneyToDecimal } from '@jointly/kernel';
import type { OwnershipCost } from '../events/schemas';
import type { Asset, HireBaseline } from '../state/asset';

/**
 * Returns the cost of one unit of use for somebody who owns such an asset alone, in major units with 6 decimals. It is
 * the yearly depreciation, interest and fixed costs, divided by the yearly use, plus the variable cost of a unit.
 */
export function ownershipRate(cost: OwnershipCost): Decimal {
  const price = moneyToDecimal(cost.price);
  const salvage = moneyToDecimal(cost.salvage);
  const yearlyFixedCosts = moneyToDecimal(cost.fixedPerYear);
  const yearlyDepreciation = price.minus(salvage).div(cost.lifeYears);
  // The asset's average value is the mean of price and salvage value. The owner pays or loses interest on it.
  const yearlyInterest = price.plus(salvage).div(2).times(cost.capitalRate);
  return yearlyDepreciation
    .plus(yearlyInterest)
    .plus(yearlyFixedCosts)
    .div(cost.annualUnits)
    .plus(cost.variablePerUnit.amount)
    .toDecimalPlaces(6);
}

/**
 * Returns the baseline that a correction replaces once it is verified, or undefined if the baseline is no correction.
 * The wrong one is found by the time from which it applies, since another correction may have replaced it by now.
 */
export const findWrongRate = ({ baselines }: Asset, { basis, correctsFrom }: HireBaseline): HireBaseline | undefined =>
  correctsFrom && baselines.find((rate) => rate.basis === basis && rate.verifiedAt === correctsFrom);
