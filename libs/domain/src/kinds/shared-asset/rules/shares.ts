// How many ownership shares of an asset an enterprise may hold.
import { sum } from 'es-toolkit';
import type { EnterpriseId, Refusal } from '@jointly/kernel';
import { refusal } from '../refusals';
import type { ShareCapital } from '../events/schemas';
import type { Asset } from '../state/asset';

export const sharesIssued = ({ shares }: Pick<Asset, 'shares'>): number => sum([...shares.values()]);

/** The most whole shares that one holder may have. */
export const shareCap = ({ shares, capPercent }: ShareCapital): number => Math.floor((shares * capPercent) / 100);

/** The refusal if the enterprise can't get this number of additional shares. */
export function holdingRefusal(asset: Asset, enterprise: EnterpriseId, addedShares: number): Refusal | undefined {
  const { shareCapital, shares } = asset;
  if (!shareCapital) return refusal('NO_SHARE_CAPITAL');
  const cap = shareCap(shareCapital);
  return shares.get(enterprise, 0) + addedShares <= cap ? undefined : refusal('ABOVE_SHARE_CAP', { most: cap });
}
