import { latest, type Instant } from '@jointly/kernel';
import type { TariffTerms } from '../events/schemas';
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
export const feesByCause = ({ noShowFee, lateReleaseFee }: TariffTerms): Readonly<Record<FeeCause, number>> => ({
  NO_SHOW: noShowFee?.minor ?? 0,
  LATE_RELEASE: lateReleaseFee?.minor ?? 0,
});
