import Decimal from 'decimal.js';
import { Card, Figure, SavingBar } from '../../../components';
import { highestPrice } from './answer';
import type { Parts } from './member.query';
import { useMemberVisit, type MemberVisit } from '../../../visit';

/**
 * The most that the member can be charged, in whole units of the currency: its highest price times the quantity, plus
 * sales tax. The saving is the cost of buying alone minus this, so that the three figures add up.
 */
function computeSums(visit: MemberVisit, parts: Parts) {
  const { quote, quantity, rules } = parts;
  const highest = highestPrice(visit, parts);
  if (!quote || !quantity || !highest) return undefined;
  const { alone } = quote;
  const withTax = new Decimal(1).plus(rules?.salesTax ?? 0);
  const most = new Decimal(highest.amount).times(quantity.value).times(withTax).ceil();
  // After a short delivery, the quote is for more than the member gets. Its cost alone is then not compared.
  const isSameQuantity = Number(quote.quantity.value) === Number(quantity.value);
  const costAlone = isSameQuantity && alone ? new Decimal(alone.total.amount).floor() : undefined;
  const saving = costAlone?.minus(most);
  return { most, currency: highest.currency, ...(saving?.gt(0) && { costAlone, saving }) };
}

/** What the member pays at most, beside the cost of buying alone. */
export function Price(parts: Parts) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const sums = computeSums(visit, parts);
  // Once the costs are shared, the page shows what the member has to pay instead of the most that it can be.
  const isCharged = Boolean(parts.purchase.part?.allocations.length);
  if (!sums || isCharged) return null;
  const { most, currency, costAlone, saving } = sums;
  const [pay, alone, save] = [most, costAlone, saving].map((sum) => (sum ? format.number(sum.toFixed()) : ''));
  return (
    <Card title={t('common.youPayAtMost')} action={<Figure value={pay!} unit={currency} />}>
      {saving && (
        <SavingBar
          base={[most.toNumber(), t('purchase.price.paying')]}
          saved={[saving.toNumber(), t.rich('purchase.price.saving', { amount: <b>{save}</b> })]}
        />
      )}
      <small>
        {t('purchase.price.allIncluded')} {costAlone && t('purchase.price.alone', { alone: `${alone} ${currency}` })}
      </small>
    </Card>
  );
}
