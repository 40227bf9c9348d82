// The value that retiring an asset writes off.
import { depreciation, listChanges, RetireAsset, type FieldChange } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet, instantSchema, moneySchema, subtractMoney } from '@jointly/kernel';
import type { Instant, Money, RecordedEvent } from '@jointly/kernel';
import type { AssetDocument } from '@jointly/read-models';

export function calculateRemainingValue(
  { acquisition, owner, retiredAt }: AssetDocument,
  now: Instant,
): Money | undefined {
  if (!acquisition || owner.kind === 'ENTERPRISE' || owner.kind === 'INSTITUTION') return undefined;
  return subtractMoney(acquisition.price, depreciation(acquisition, acquisition.acquiredAt, retiredAt ?? now));
}

/** Tells the person who decides what a retirement writes off, or that the asset is retired and only its sale changes. */
export async function effectOfRetirement({ data }: RecordedEvent, models: ReadModels): Promise<FieldChange[]> {
  if (data['command'] !== RetireAsset.type) return [];
  const { assetId } = data['said'] as { readonly assetId: string };
  const [asset] = await models.sharedAssets.assetsById([assetId]);
  if (!asset) return [];
  if (asset.retiredAt) return listChanges({}, { retiredAt: asset.retiredAt }, { retiredAt: instantSchema });
  const remainingValue = calculateRemainingValue(asset, models.clock.now());
  return listChanges({}, ifSet({ remainingValue }), { remainingValue: moneySchema });
}
