// Calculates the write-downs that an asset's books should have. Each lies within one calendar month, so a financial year
// bears its own wear, whichever month it begins with.
import { daysAfter, earliest, latest, type Instant } from '@jointly/kernel';
import { momentBefore } from '../../../accounts/years/calendar';
import type { WriteDown } from '../events';
import type { Acquisition, Asset } from '../state/asset';
import { monthOf } from '../state/write-downs';
import { calculateWornPart, depreciation, sumSubsidy } from './depreciation';
import { periodEnd } from './local-time';

export type AcquiredAsset = Asset & { readonly acquisition: Acquisition };

/** Lost value in minor units, by the ledger account that bears it. */
type Wear = Readonly<Record<WriteDown['to'], number>>;

export const wearAccounts = ['opening', 'cost', 'grant'] as const;

/** An asset that is registered within so many days of its purchase was bought to be shared. */
const daysToRegister = 30;

/** Returns the time from which wear is a cost of sharing. For an asset that was owned before, that is its registration. */
export function findStartOfSharing({
  acquisition: { acquiredAt, isAlreadyOwned },
  registeredAt,
}: Pick<AcquiredAsset, 'acquisition' | 'registeredAt'>): Instant {
  if (isAlreadyOwned) return latest(registeredAt, acquiredAt);
  return registeredAt > daysAfter(acquiredAt, daysToRegister) ? registeredAt : acquiredAt;
}

/** Calculates all wear up to a time after the start of sharing. A retired asset has lost its whole value. */
export function calculateWear(asset: AcquiredAsset, at: Instant, isRetired = false): Wear {
  const { acquisition } = asset;
  const start = findStartOfSharing(asset);
  const subsidy = sumSubsidy(acquisition);
  const ownWearUntil = (time: Instant) => depreciation(acquisition, acquisition.acquiredAt, time).minor;
  const givenWearUntil = (time: Instant) => calculateWornPart(subsidy, acquisition, time);
  return {
    opening: ownWearUntil(start) + givenWearUntil(start),
    cost: (isRetired ? acquisition.price.minor : ownWearUntil(at)) - ownWearUntil(start),
    grant: (isRetired ? subsidy : givenWearUntil(at)) - givenWearUntil(start),
  };
}

/** Lists the dates on which the asset is written down, each with all wear up to it. */
function* listSteps(asset: AcquiredAsset, until: Instant): Generator<{ datedAt: Instant; wear: Wear }> {
  let at = findStartOfSharing(asset);
  yield { datedAt: at, wear: calculateWear(asset, at) };
  while (at < until) {
    at = earliest(periodEnd('MONTH', at, asset.timeZone), until);
    yield { datedAt: momentBefore(at), wear: calculateWear(asset, at) };
  }
  if (asset.retiredAt) yield { datedAt: asset.retiredAt, wear: calculateWear(asset, at, true) };
}

/** Lists all write-downs from the acquisition to `until`. */
export function planWriteDowns(asset: AcquiredAsset, until: Instant): WriteDown[] {
  return [...listSteps(asset, until)].flatMap(({ datedAt, wear }, index, steps) => {
    const month = monthOf(datedAt, asset.timeZone);
    const wearBefore = steps[index - 1]?.wear;
    return wearAccounts.map((to) => ({ month, datedAt, to, minor: wear[to] - (wearBefore?.[to] ?? 0) }));
  });
}
