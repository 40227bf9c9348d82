// The days on which the parts of a joint sale count in the books. A lot, which is the deliveries that go to the buyer
// together, counts at its last weighing. A cost counts at the last weighing of the sale. A correction keeps the day of
// what it corrects.
import type { Instant } from '@jointly/kernel';
import { dateTrade, type TradeDay } from '../../accounts/settlement/trade-day';
import { sumCommission } from './interim-proceeds';
import { isComplete } from './phase';
import { findSharedIncome } from './sharing';
import { latestShares, type Cost, type DatedSharing, type Lot, type Sale } from './state';

export function dateLot({ deliveries }: Sale, lot: Lot): TradeDay {
  const weighings = lot.deliveries.map(({ deliveryId }) => deliveries.get(deliveryId)?.weighedAt);
  return dateTrade(weighings, lot.result);
}

export function dateCost({ deliveries }: Sale, now: Instant, corrected: Cost | undefined): TradeDay {
  const weighings = [...deliveries.values()].map(({ weighedAt }) => weighedAt);
  return dateTrade(weighings.length > 0 ? weighings : [now], corrected);
}

const findSharedLots = (sale: Sale): Sale['lots'] =>
  isComplete(sale) ? sale.lots : sale.lots.filter((lot, lotId) => findSharedIncome(sale, lotId, lot) > 0);

/** Proceeds count with the last lot that is shared, and never before earlier proceeds, which they may take back. */
export function dateProceeds(sale: Sale): TradeDay {
  const lots = findSharedLots(sale);
  const entries: TradeDay[] = [...[...lots.values()].flatMap(({ result }) => result ?? []), ...latestShares(sale)];
  const times = entries.map(({ tradedAt }) => tradedAt);
  const isOfEarlierRelease = times.includes(undefined);
  return isOfEarlierRelease ? {} : dateTrade(times);
}

/** Notes which lots dated a sharing of proceeds, so that it can move if one of their weighings is corrected. */
export function addDatedSharing(sale: Sale, shareId: string, tradedAt: Instant): DatedSharing[] {
  const lotIds = [...findSharedLots(sale).keys()].sort();
  return [...(sale.datedSharings ?? []), { shareId, tradedAt, lotIds, commission: sumCommission(sale) }];
}
