// What the verifier of a corrected hire rate is shown.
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

/** Says how many bills are compared again. A new rate reaches none. */
export function describeReach({ baselineId }: Declared, asset: Asset, now: Instant) {
  const wrongRate = findReplacedRate(asset, baselineId);
  if (!wrongRate?.isCompared) return {};
  return { isAfterUse: true, comparedBills: listComparedUses(asset, wrongRate.baselineId, now).length };
}
