// Decides what a viewer may see of an asset's use.
import type { EnterpriseId } from '@jointly/kernel';
import type { AssetDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { visibleParts, type Visibility } from '../../core/rights/visibility';
import type { Viewer } from '../../core/rights/viewer';

/**
 * What a viewer may see of an asset. Everybody sees that a time is taken, and the details of their own bookings.
 * - `all`: people who manage the asset or keep the accounts see every booking with its purpose and its cost.
 * - `totals`: these people, officers who see totals, and owners of the asset or of a share see sums over all members.
 * If the asset's disclosure is OPEN, everybody sees the totals and the names.
 */
export interface AssetVisibility extends Required<Visibility> {
  /** Whether the viewer sees whose booking takes the time. */
  readonly names: boolean;
  /** The enterprises that the viewer acts for. */
  readonly own: readonly EnterpriseId[];
}

/** Whether the viewer manages the asset or keeps the accounts. They may then see all bookings, bills and readings. */
export const managesAsset = async (
  viewer: Viewer,
  asset: Pick<AssetDocument, 'id' | 'custodianIds'>,
): Promise<boolean> => asset.custodianIds.includes(viewer.person) || (await viewer.withRightsIn(asset.id)).seesMembers;

type AssetFields = Pick<AssetDocument, 'id' | 'custodianIds' | 'owner' | 'shareCapital' | 'disclosure'>;
type Models = Pick<ReadModels, 'directory' | 'sharedAssets'>;

export async function findVisibility(viewer: Viewer, asset: AssetFields, models: Models): Promise<AssetVisibility> {
  const isManager = await managesAsset(viewer, asset);
  const isOpenToMembers = asset.disclosure === 'OPEN';
  const ownEnterprises = await viewer.ownEnterprises();
  // Roles in the association count here, except those that are limited to other joint actions. For an asset of a
  // consortium, offices in the consortium count as well, such as a seat on its board.
  const seesTotals = isManager || isOpenToMembers || (await viewer.within(asset.id)).seesTotals;
  return {
    all: isManager,
    names: isManager || isOpenToMembers,
    totals: seesTotals || (await ownsAssetOrShare(ownEnterprises, asset, models)),
    own: ownEnterprises,
  };
}

async function ownsAssetOrShare(
  ownEnterprises: readonly EnterpriseId[],
  { id, owner, shareCapital }: AssetFields,
  { sharedAssets }: Models,
): Promise<boolean> {
  if (owner.enterpriseId !== undefined && ownEnterprises.includes(owner.enterpriseId)) return true;
  if (!shareCapital?.issued || ownEnterprises.length === 0) return false;
  const details = await sharedAssets.file(id);
  const ownShares = visibleParts(details?.shares ?? [], { own: ownEnterprises });
  return ownShares.length > 0;
}
