import { Vessel } from '../../pictures/vessel';
import type { MemberVisit } from '../../visit';
import type { MyPurchase, Quote } from './member.query';

/** The steps in which the total is published, in per cent. They hide the quantity of a single member. */
const publishedSteps = [0, 25, 50, 75, 100, 200, 400, 800];

interface PoolProps {
  readonly visit: MemberVisit;
  readonly purchase: MyPurchase;
  readonly quote: Quote;
}

/** How full the pool is, and the price that members get now, at the next quantity with a lower price, and alone. */
export function Pool({ visit: { t, format }, purchase, quote }: PoolProps) {
  const { progress, threshold, item, phase, currency } = purchase;
  if (phase !== 'OPEN' && phase !== 'COMMITTING') return null;
  // The least quantity with which the purchase goes ahead. `progress` is a percentage of it.
  const goal = Number(threshold.quantity.value);
  const nextPrice = quote?.atNextTier;
  // The picture is a tenth higher than its highest mark, to leave room above it.
  const whole = Math.max(goal, Number(nextPrice?.from.value ?? 0)) * 1.1;
  const reachedQuantity = (goal * progress) / 100;
  // At the goal it costs most. Once more is asked for, the present price is lower.
  const price = quote && format.price(quote.highest.unitPrice);
  const presentPrice = quote && format.price(quote.present.unitPrice);
  const level = t('purchase.pool.level', { percent: progress });
  return (
    <section>
      <h2>{level}</h2>
      <Vessel
        label={t('purchase.pool.description', {
          level,
          goal: format.quantity(threshold.quantity),
          members: threshold.members,
        })}
        // `progress` includes demand that nobody has committed to yet, so no part of it is certain.
        sure={0}
        maybe={reachedQuantity / whole}
        // The step of 100 % is the goal, which has a mark of its own.
        steps={publishedSteps
          .filter((step) => step > 0 && step <= progress && step < 100)
          .map((step) => (goal * step) / 100 / whole)}
        head={price ? t('common.currencyPerUnit', { currency, unit: item.unit }) : undefined}
        marks={[
          ...(nextPrice
            ? [
                {
                  at: Number(nextPrice.from.value) / whole,
                  quantity: format.quantity(nextPrice.from),
                  price: format.price(nextPrice.unitPrice),
                },
              ]
            : []),
          {
            at: goal / whole,
            quantity: format.quantity(threshold.quantity),
            price: price ?? undefined,
            says: t('purchase.progress.threshold'),
            goal: true,
          },
        ]}
        alone={
          quote?.alone
            ? { says: t('purchase.price.aloneLabel'), price: format.price(quote.alone.unitPrice) }
            : undefined
        }
      />
      {progress > 100 && presentPrice && presentPrice !== price && (
        <p class="small">
          {t('purchase.progress.currentPrice', {
            price: `${presentPrice} ${t('common.currencyPerUnit', { currency, unit: item.unit })}`,
          })}
        </p>
      )}
      <p class="small">{t('purchase.pool.help', { members: threshold.members })}</p>
    </section>
  );
}
