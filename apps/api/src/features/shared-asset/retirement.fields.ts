// The value that retiring an asset writes off.
import { moneySchema } from '@jointly/kernel';
import { assetShape, sharedAssets } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { calculateRemainingValue } from '../proposals/retirement';

export const remainingValueField = defineField(assetShape, 'remainingValue', {
  description:
    'Its price less depreciation until now, without grants and gifts. For a retired asset, the amount that was written off. Null before its purchase, and if an enterprise or an institution owns it.',
  type: moneySchema,
  nullable: true,
  waitsFor: [sharedAssets],
  async answer(_viewer, { id }, models) {
    const [asset] = await models.sharedAssets.assetsById([id]);
    return (asset && calculateRemainingValue(asset, models.clock.now())) ?? null;
  },
});
