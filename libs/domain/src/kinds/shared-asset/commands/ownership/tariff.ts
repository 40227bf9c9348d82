// The price of use.
import type { Static, TObject } from '@sinclair/typebox';
import { accept, later, newIdOf, optional, type Instant } from '@jointly/kernel';
import { requiresRole } from '../../../../authority';
import { instantSchema } from '../../../../framework/schemas';
import { refusal } from '../../refusals';
import type { AssetRule } from '../../rules/asset';
import { tariffTermsSchema, type TariffTerms } from '../../events/schemas';
import { isDearer, tariffNoticePeriod } from '../../rules/tariffs';
import { assetCommand } from '../asset-command';
import { areValidAmounts } from '../../../../parts/amounts';
import { tariffAt } from '../../state/tariffs';

const tariff = {
  ...tariffTermsSchema.properties,
  startsAt: optional(
    instantSchema,
    'When the tariff starts. Absent for now. It applies until the next tariff starts, and a use is billed by the tariff in force at its hand-over.',
  ),
};
type Proposed = Static<TObject<typeof tariff>>;

export const newTariffId = newIdOf('tariff');

/** A use is billed by the tariff that was known at its time, so prices can't change in the past. */
const isNotInThePast: AssetRule<{ readonly startsAt?: Instant }> = (_asset, { data, now }) =>
  data.startsAt === undefined || data.startsAt >= now ? undefined : refusal('TARIFF_IN_THE_PAST');

/** Enterprises with bookings must have time to release them free of charge before a higher price applies. */
const leavesTimeToRelease: AssetRule<Proposed> = (asset, { data, now }) => {
  const startsAt = data.startsAt ?? now;
  const replacedTariff = tariffAt(asset, startsAt);
  const earliest = later(now, tariffNoticePeriod(asset));
  if (!replacedTariff || startsAt >= earliest || !isDearer({ ...data, startsAt }, replacedTariff)) return undefined;
  return refusal('TARIFF_NEEDS_NOTICE', { earliest });
};

const hasNeededMeter: AssetRule<Pick<TariffTerms, 'basis'>> = ({ meterUnit }, { data }) =>
  data.basis === 'METER' && meterUnit === undefined ? refusal('NO_METER', { field: 'basis' }) : undefined;

/** A tariff that begins at the same time as another replaces it. */
export const SetTariff = assetCommand({
  type: 'SetTariff',
  description:
    'A coordinator sets the price of use from a point in time on. It takes two people once the asset is in service.',
  fields: tariff,
  allowed: [requiresRole('COORDINATOR')],
  rules: [
    isNotInThePast,
    hasNeededMeter,
    areValidAmounts('member', 'nonMember', 'minimumCharge', 'noShowFee', 'lateReleaseFee'),
    leavesTimeToRelease,
  ],
  decide: ({ id, now, data }) =>
    accept({ type: 'TariffSet', data: { ...data, startsAt: data.startsAt ?? now, tariffId: newTariffId(id) } }),
});
