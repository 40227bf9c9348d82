import Decimal from 'decimal.js';
import { Card, Figure, SavingBar } from '../../../components';
import { getHighestPrice } from './answer';
import type { Parts } from './member.query';
import { isProvenBasis } from '../../../parts/prices-alone/proof';
import { useMemberVisit } from '../../../visit';

/** A member's highest price is without tax. The association adds its tax if it resells the goods. */
export const getTaxFactor = ({ purchase, rules }: Parts): Decimal =>
  Decimal.sum(1, purchase.terms.buyerOfRecord === 'ASSOCIATION_AS_PRINCIPAL' ? (rules?.salesTax ?? 0) : 0);

/**
 * Shows the most that the member can be charged, and what it saves. The maximum is the member's highest unit price
 * times the quantity, plus sales tax, rounded up to whole units of the currency. The saving is the cost of buying
 * alone, rounded down, minus that maximum. So the three figures on the card add up.
 */
export function Price(pageData: Parts) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { purchase, quote, quantity } = pageData;
  const maximumUnitPrice = getHighestPrice(visit, pageData);
  if (!quote || !quantity || !maximumUnitPrice) return null;
  // Once the costs are shared, the page shows what the member has to pay instead of the most that it can be.
  const areCostsShared = Boolean(purchase.part?.allocations.length);
  if (areCostsShared) return null;
  const taxFactor = getTaxFactor(pageData);
  const maximumTotal = new Decimal(maximumUnitPrice.amount).times(quantity.value).times(taxFactor).ceil();
  // After a short delivery, the quote is for more than the member gets. No saving is shown then.
  const isSameQuantity = Number(quote.quantity.value) === Number(quantity.value);
  // A baseline is the price of buying alone. A saving is promised only against a verified and proven one.
  const isProven = purchase.baselines.some(({ status, basis }) => status === 'VERIFIED' && isProvenBasis(basis));
  const costAlone = isSameQuantity && isProven ? quote.alone?.total : undefined;
  // Without a cost to compare with, the saving is zero.
  const comparedCost = costAlone ? new Decimal(costAlone.amount).floor() : maximumTotal;
  const saving = comparedCost.minus(maximumTotal);
  const formatSum = (sum: Decimal) => format.number(sum.toFixed());
  return (
    <Card
      title={t('common.youPayAtMost')}
      action={<Figure value={formatSum(maximumTotal)} unit={maximumUnitPrice.currency} />}
    >
      {saving.gt(0) && (
        <SavingBar
          base={[maximumTotal.toNumber(), t('purchase.price.paying')]}
          saved={[saving.toNumber(), t.rich('purchase.price.saving', { amount: <b>{formatSum(saving)}</b> })]}
        />
      )}
      <small>
        {t('purchase.price.allIncluded')}{' '}
        {saving.gt(0) &&
          t('purchase.price.alone', { alone: `${formatSum(comparedCost)} ${maximumUnitPrice.currency}` })}
      </small>
    </Card>
  );
}
