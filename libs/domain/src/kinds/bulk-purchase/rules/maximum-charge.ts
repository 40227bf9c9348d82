// The most that a member pays in a purchase. Amounts are in minor units.
import { sumBy } from 'es-toolkit';
import { Decimal, quantityFromDecimal, sumDecimalsBy, type EnterpriseId } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import { amountRoundedDown } from '../../../framework/price';
import type { Invoice, Purchase } from '../state/purchase';
import { sumReturned } from '../state/returns';
import { sharedCost } from './tax';

function calculateCredit(note: Invoice, member: EnterpriseId): Decimal {
  const quantities = sumReturned([note]);
  const credit = sumBy(note.lines, (line) => -sharedCost(note, line).minor);
  return Decimal.mul(credit, quantities.get(member, 0)).divToInt(Decimal.sum(...quantities.values()));
}

/**
 * The member's maximum price times what it keeps, without free goods. A return lowers this by no more than its credit,
 * so freight and a low credit don't become a cost of the association.
 */
export function calculateMaximumCharge(purchase: Purchase, member: EnterpriseId, returns: readonly Invoice[]): Decimal {
  const { commitments, accepted, free, item } = purchase;
  const { maximumLandedUnitPrice } = getOrThrow(commitments, member);
  const maximumFor = (quantity: Decimal) =>
    amountRoundedDown(maximumLandedUnitPrice, quantityFromDecimal(Decimal.max(0, quantity), item.unit));
  const paid = Decimal.sub(accepted?.get(member)?.value ?? 0, free?.get(member)?.value ?? 0);
  if (returns.length === 0) return maximumFor(paid);
  const kept = paid.minus(sumReturned(returns).get(member, 0));
  const credit = sumDecimalsBy(returns, (note) => calculateCredit(note, member));
  return Decimal.max(maximumFor(kept), maximumFor(paid).minus(credit));
}
