import { Card, Facts, Meter } from '../../../components';
import type { Money } from '../../../texts/formatter';
import type { Parts } from './member.query';
import { useVisit } from '../../../visit';

/** How full the pool is, and the price alone, at the minimum, now, and at the next quantity with a lower price. */
export function Pool({ purchase, quote }: Parts) {
  const { t, format } = useVisit();
  const { progress, threshold, item, phase } = purchase;
  if (phase !== 'OPEN' && phase !== 'COMMITTING') return null;
  const minimum = format.quantity(threshold.quantity);
  const price = (of: Money) => format.perUnit(of, item.unit);
  // At the minimum it costs most. Once more is asked for, the present price is lower.
  const isLowerNow = quote && progress > 100 && price(quote.present.unitPrice) !== price(quote.highest.unitPrice);
  const next = quote?.atNextTier;
  return (
    <Card
      title={t('purchase.pool.level', { percent: progress })}
      note={t('purchase.pool.minimum', { minimum, members: threshold.members })}
    >
      <Meter value={progress} of={100} tone="gold" isThick />
      {quote && (
        <Facts
          of={[
            quote.alone && [t('purchase.offers.alone'), price(quote.alone.unitPrice)],
            [t('purchase.pool.from', { quantity: minimum }), <b>{price(quote.highest.unitPrice)}</b>],
            isLowerNow && [t('purchase.pool.present'), price(quote.present.unitPrice)],
            next && [t('purchase.pool.from', { quantity: format.quantity(next.from) }), price(next.unitPrice)],
          ]}
        />
      )}
      <small>{t('purchase.pool.help')}</small>
    </Card>
  );
}
