import type { Instant } from '@jointly/kernel';
import type { TariffTerms } from '../events/schemas';
import type { FeeCause } from '../events/enums';
import type { Asset, Tariff } from './asset';

/** The tariff that applies at this time. */
export const tariffAt = ({ tariffs }: Pick<Asset, 'tariffs'>, at: Instant): Tariff | undefined =>
  tariffs.findLast(({ startsAt }) => startsAt <= at);

/** The tariff's fees in minor units; 0 where it has none. */
export const feesByCause = ({ noShowFee, lateReleaseFee }: TariffTerms): Readonly<Record<FeeCause, number>> => ({
  NO_SHOW: noShowFee?.minor ?? 0,
  LATE_RELEASE: lateReleaseFee?.minor ?? 0,
});
