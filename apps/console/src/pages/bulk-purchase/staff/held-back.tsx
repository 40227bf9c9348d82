import Decimal from 'decimal.js';
import { oncePerState } from '@jointly/kernel';
import { Notice } from '../../../components';
import { useVisit } from '../../../visit';
import type { StaffPurchase, OfPurchase } from './data';
import { beforeTax } from '../../../parts/money/registered';

// Each member orders with a maximum price. An order whose maximum is below the member's price does not count towards
// the purchase's minimum, and can so "hold back" the whole purchase.

/** Indexes the purchase's prices by member. `oncePerState` caches the map for each purchase object. */
const pricesByMember = oncePerState(
  ({ orderPrices }: StaffPurchase) => new Map(orderPrices?.map((price) => [price.enterprise?.id, price])),
);

/** Returns the price that a member has to accept for its order to count once the purchase reaches its minimum. */
export const priceToAgree = (purchase: StaffPurchase, enterpriseId: string | undefined) =>
  pricesByMember(purchase).get(enterpriseId);

/** Returns the price of `priceToAgree` for a printed list that members sign: rounded up to two decimals. */
export function priceToSign(purchase: StaffPurchase, enterpriseId: string | undefined) {
  const price = priceToAgree(purchase, enterpriseId)?.unitPrice;
  return price && { ...price, amount: new Decimal(price.amount).toFixed(2, Decimal.ROUND_UP) };
}

const findHighest = (amounts: readonly (string | undefined)[]): string =>
  Decimal.max(0, ...amounts.map((amount) => amount ?? 0)).toFixed();

/** The members whose maximum prices keep the purchase from going ahead. */
export const findHoldingBack = (purchase: StaffPurchase) =>
  purchase.participants.filter(({ enterprise }) => priceToAgree(purchase, enterprise?.id)?.holdsBack);

/** Warns that the maximum prices of some members hold the purchase back. It names these members and gives advice. */
export function HeldBack({ purchase }: OfPurchase) {
  const visit = useVisit();
  const { t, format } = visit;
  const { phase, committed, currency, item } = purchase;
  const members = findHoldingBack(purchase);
  const isOrderingOrFailed = phase === 'COMMITTING' || phase === 'FAILED';
  // `committed` has the totals of the members' binding orders.
  if (!committed || members.length === 0 || !isOrderingOrFailed) return null;
  const formatPrice = (amount: string): string =>
    beforeTax(visit, purchase, format.perUnit({ amount, currency }, item.unit));
  const maximums = members.map(({ commitment }) => commitment?.maximumLandedUnitPrice.amount);
  const neededPrices = members.map(({ enterprise }) => priceToAgree(purchase, enterprise?.id)?.unitPrice.amount);
  const highestMaximum = formatPrice(findHighest(maximums));
  const neededPrice = formatPrice(findHighest(neededPrices));
  return (
    <Notice tone="bad">
      <p>
        {t('purchase.heldBack.explanation', {
          members: committed.members,
          quantity: format.quantity(committed.quantity),
          tooLow: members.length,
          most: highestMaximum,
        })}
      </p>
      <p>
        {t(phase === 'FAILED' ? 'purchase.heldBack.adviceAfterFailure' : 'purchase.heldBack.adviceWhileOpen', {
          price: neededPrice,
        })}
      </p>
      <small>{members.map(({ enterprise }) => format.name(enterprise)).join(', ')}</small>
    </Notice>
  );
}
