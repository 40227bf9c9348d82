// The uses of a shared machine are compared with the rate for hiring one, to measure what members save. If that rate is
// corrected, its verifier is shown the wrong rate, and how many savings change.
import type { Instant } from '@jointly/kernel';
import type { Asset, HireBaseline } from '../state/asset';
import { findWrongRate } from './baseline';
import { listComparedUses } from './comparing-again';

type Declared = Pick<HireBaseline, 'baselineId'>;

function findReplacedRate(asset: Asset, baselineId: string) {
  const rate = asset.baselines.get(baselineId);
  return rate && findWrongRate(asset, rate);
}

export function describeWrongRate({ baselineId }: Declared, asset: Asset) {
  const { rate, per, includedTaxRate } = findReplacedRate(asset, baselineId) ?? {};
  return { rate, per, includedTaxRate };
}

/** Counts the bills that are compared again. The result is empty unless a use was compared with the wrong rate. */
export function describeReach({ baselineId }: Declared, asset: Asset, now: Instant) {
  const wrongRate = findReplacedRate(asset, baselineId);
  if (!wrongRate?.isCompared) return {};
  return { isAfterUse: true, comparedBills: listComparedUses(asset, wrongRate.baselineId, now).length };
}
