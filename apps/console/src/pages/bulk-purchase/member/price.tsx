import Decimal from 'decimal.js';
import { Card, Figure } from '../../../components';
import { getHighestPrice } from './answer';
import type { Parts } from './member.query';
import { isProvenBasis } from '../../../parts/prices-alone/proof';
import { useMemberVisit } from '../../../visit';
import { calculateOrderCeiling } from '@jointly/kernel';

/** A baseline is the price of buying alone. Members are shown only a verified and proven one. */
function findPriceAlone({ purchase, quote }: Parts) {
  const isProven = purchase.baselines.some(({ status, basis }) => status === 'VERIFIED' && isProvenBasis(basis));
  return isProven ? quote?.alone : undefined;
}

/**
 * Shows the most that the member can be charged, and the least that it saves, in whole units of the currency. Savings
 * compare prices without tax, here as in the results. For example, an order costs at most 100 plus 15 tax, and would
 * cost 130 plus tax alone. The member then pays at most 115, and saves 30.
 */
export function Price({ isBare, ...pageData }: Parts & { readonly isBare?: boolean }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { purchase, quote, quantity } = pageData;
  const maximumUnitPrice = getHighestPrice(visit, pageData);
  if (!quote || !quantity || !maximumUnitPrice) return null;
  // Once the costs are shared, the page shows what the member has to pay instead of the most that it can be.
  const areCostsShared = Boolean(purchase.part?.allocations.length);
  if (areCostsShared) return null;
  const { maximumTotal, netTotal } = calculateOrderCeiling(pageData, maximumUnitPrice, quantity.value);
  // After a short delivery, the quote is for more than the member gets. No saving is shown then.
  const isSameQuantity = Number(quote.quantity.value) === Number(quantity.value);
  const costAlone = isSameQuantity ? findPriceAlone(pageData)?.total : undefined;
  // Without a cost to compare with, the saving is zero.
  const comparedCost = costAlone ? new Decimal(costAlone.amount).floor() : netTotal;
  const saving = comparedCost.minus(netTotal);
  const formatSum = (sum: Decimal) => format.number(sum.toFixed());
  const savingText = maximumTotal.gt(netTotal) ? 'purchase.price.savingWithoutTax' : 'purchase.price.saving';
  const content = (
    <div>
      <div class="row ends">
        <h2>{t('common.youPayAtMost')}</h2>
        <Figure value={formatSum(maximumTotal)} unit={purchase.currency} />
      </div>
      {saving.gt(0) && <small>{t(savingText, { amount: `${formatSum(saving)} ${purchase.currency}` })}</small>}
    </div>
  );
  return isBare ? content : <Card>{content}</Card>;
}
