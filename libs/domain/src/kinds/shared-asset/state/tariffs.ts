import { ifSet, latest, type Instant } from '@jointly/kernel';
import type { Slot, TariffTerms } from '../events/schemas';
import type { FeeCause } from '../events/enums';
import type { Asset, Tariff } from './asset';

/**
 * Returns the tariff that applies at this time. A time before the asset was commissioned gets the tariff that applied
 * at the commissioning.
 */
export function tariffAt(asset: Pick<Asset, 'tariffs' | 'commissionedAt'>, at: Instant): Tariff | undefined {
  const pricedAt = latest(at, asset.commissionedAt ?? at);
  return asset.tariffs.findLast(({ startsAt }) => startsAt <= pricedAt);
}

/** The tariff's fees in minor units; 0 where it has none. */
export const feesByCause = ({
  noShowFee,
  lateReleaseFee,
}: Omit<TariffTerms, 'startsAt'>): Readonly<Record<FeeCause, number>> => ({
  NO_SHOW: noShowFee?.minor ?? 0,
  LATE_RELEASE: lateReleaseFee?.minor ?? 0,
});

/** The field by which a booking remembers the tariff that prices it. */
export const pricedByField = (asset: Asset, { start }: Slot) => ifSet({ pricedBy: tariffAt(asset, start)?.tariffId });

/** Links the bookings that a wrong tariff priced with the tariff that corrects it. */
export function repriceBookings({ bookings }: Asset, { tariffId, corrects }: Tariff): Asset['bookings'] {
  if (corrects === undefined) return bookings;
  return bookings.map((booking) => (booking.pricedBy === corrects ? { ...booking, pricedBy: tariffId } : booking));
}
