import { Card, Facts, Meter } from '../../../components';
import type { Money } from '../../../texts/formatter';
import type { Parts } from './member.query';
import { useVisit } from '../../../visit';
import { getTaxFactors } from '@jointly/kernel';

/**
 * Shows how near members' combined quantity, the "pool", is to the purchase's minimum. It also lists up to four
 * prices: buying alone, at the minimum, at present, and from the next quantity with a lower price.
 */
export function Pool(pageData: Parts) {
  const { purchase, quote } = pageData;
  const { t, format } = useVisit();
  const { progress, threshold, item, phase } = purchase;
  if (phase !== 'OPEN' && phase !== 'COMMITTING') return null;
  const minimum = format.quantity(threshold.quantity);
  const formatPrice = (price: Money) => {
    const amount = getTaxFactors(pageData, price).withoutTax.times(price.amount).toDecimalPlaces(4).toFixed();
    return format.perUnit({ ...price, amount }, item.unit);
  };
  // `progress` is the pool in percent of the minimum. The price is highest at 100, and can be lower for a larger pool.
  const isLowerNow =
    quote && progress > 100 && formatPrice(quote.present.unitPrice) !== formatPrice(quote.highest.unitPrice);
  const nextTier = quote?.atNextTier;
  return (
    <Card
      title={t('purchase.pool.level', { percent: progress })}
      note={t('purchase.pool.minimum', { minimum, members: threshold.members })}
    >
      <Meter value={progress} of={100} tone="gold" isThick />
      {quote && (
        <Facts
          of={[
            quote.alone && [t('purchase.offers.alone'), format.perUnit(quote.alone.unitPrice, item.unit)],
            [t('purchase.pool.from', { quantity: minimum }), <b>{formatPrice(quote.highest.unitPrice)}</b>],
            isLowerNow && [t('purchase.pool.present'), formatPrice(quote.present.unitPrice)],
            nextTier && [
              t('purchase.pool.from', { quantity: format.quantity(nextTier.from) }),
              formatPrice(nextTier.unitPrice),
            ],
          ]}
        />
      )}
      <small>
        {Number(quote?.tax?.amount) > 0 && `${t('purchase.pool.withoutTax')} `}
        {t('purchase.pool.help')}
      </small>
    </Card>
  );
}
