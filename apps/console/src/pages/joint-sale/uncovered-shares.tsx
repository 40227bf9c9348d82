import Decimal from 'decimal.js';
import { Notice } from '../../components';
import type { Money } from '../../texts/formatter';
import { useVisit } from '../../visit';
import { listDeliveries } from './deliveries';
import type { OfSale } from './staff.query';

const sum = (amounts: readonly Money[]) => Decimal.sum(0, ...amounts.map(({ amount }) => amount));

/** Warns if members have more than their advances and than the buyer has paid, as after a reversed payment. */
export function UncoveredShares({ sale }: OfSale) {
  const { t, format } = useVisit();
  const { shares, unsettledLots, currency } = sale;
  const credited = sum(shares.map(({ due }) => due));
  const unshared = sum(unsettledLots.map(({ paid }) => paid)).minus(sum(unsettledLots.map(({ shared }) => shared)));
  const received = sum(shares.map(({ proceeds }) => proceeds)).plus(unshared);
  const advances = sum(listDeliveries(sale).map(({ advance }) => advance));
  if (unsettledLots.length === 0 || credited.lte(received.plus(advances))) return null;
  const amount = format.money({ amount: credited.minus(received).toFixed(), currency });
  return <Notice tone="bad">{t('sale.uncoveredShares', { amount })}</Notice>;
}
