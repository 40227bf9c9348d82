import type { Decimal } from '@jointly/kernel';
import { moneyToDecimal } from '@jointly/kernel';
import type { OwnershipCost } from '../events/schemas';
import type { Asset, HireBaseline } from '../state/asset';

/** The cost of one unit of use for somebody who owns such an asset alone, in major units with 6 decimals. */
export function ownershipRate(cost: OwnershipCost): Decimal {
  const price = moneyToDecimal(cost.price);
  const salvage = moneyToDecimal(cost.salvage);
  const fixed = moneyToDecimal(cost.fixedPerYear);
  const wear = price.minus(salvage).div(cost.lifeYears);
  // The asset's average value is the mean of price and salvage value. The owner pays or loses interest on it.
  const capital = price.plus(salvage).div(2).times(cost.capitalRate);
  return wear.plus(capital).plus(fixed).div(cost.annualUnits).plus(cost.variablePerUnit.amount).toDecimalPlaces(6);
}

/** The rate that this one replaces once it is verified. Another correction may have replaced the one that it names. */
export const findWrongRate = ({ baselines }: Asset, { basis, correctsFrom }: HireBaseline): HireBaseline | undefined =>
  correctsFrom && baselines.find((rate) => rate.basis === basis && rate.verifiedAt === correctsFrom);
