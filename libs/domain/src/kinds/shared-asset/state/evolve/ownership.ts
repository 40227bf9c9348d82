// How ownership shares and costs change the state of an asset.
import { omit } from 'es-toolkit';
import { Map } from 'immutable';
import type { EnterpriseId, EventId, EventOf } from '@jointly/kernel';
import { updateOrThrow, getOrThrow } from '../../../../framework/get-or-throw';
import type { FoldTable } from '../../../../framework/fold-table';
import type { Asset, SharedAssetState } from '../asset';
import type * as ownershipEvents from '../../events/ownership';

export const ownershipFolds: FoldTable<SharedAssetState, EventOf<typeof ownershipEvents>> = {
  ShareIssued: (asset, { data: { enterpriseId, shares }, eventId }) =>
    withIssue(withShares(asset, enterpriseId, shares), enterpriseId, shares, [eventId]),
  ShareWithdrawn: (asset, { data: { enterpriseId, shares } }) =>
    withIssue(withShares(asset, enterpriseId, -shares), enterpriseId, -shares),
  ShareTransferred: (asset, { data: { enterpriseId, to, shares } }) =>
    withShares(withShares(asset, enterpriseId, -shares), to, shares),
  AssetCostRecorded: (asset, { data, metadata: { actor: by } }) => ({
    ...asset,
    costs: asset.costs.set(data.costId, { ...omit(data, ['assetId', 'costId', 'evidence']), by }),
  }),
  AssetCostApproved: (asset, { data: { costId } }) => {
    const { awaitsApproval: _, ...cost } = getOrThrow(asset.costs, costId);
    return { ...asset, costs: asset.costs.set(costId, { ...cost, isApproved: true }) };
  },
  AssetCostVoided: (asset, { data: { costId } }) => ({
    ...asset,
    costs: updateOrThrow(asset.costs, costId, { voided: true }),
  }),
};

/** Changes the number of shares that the enterprise holds. `addedShares` is negative if it loses some. */
function withShares(asset: Asset, enterprise: EnterpriseId, addedShares: number): Asset {
  const count = asset.shares.get(enterprise, 0) + addedShares;
  return { ...asset, shares: count === 0 ? asset.shares.delete(enterprise) : asset.shares.set(enterprise, count) };
}

/**
 * Changes the number of shares that were issued to the enterprise. Transfers don't count here, since only issued shares
 * can be withdrawn.
 */
function withIssue(
  asset: Asset,
  enterprise: EnterpriseId,
  addedShares: number,
  newEventIds: readonly EventId[] = [],
): Asset {
  const issues: NonNullable<Asset['issues']> = asset.issues ?? Map();
  const { shares, eventIds } = issues.get(enterprise, { shares: 0, eventIds: [] });
  const issue = { shares: shares + addedShares, eventIds: [...eventIds, ...newEventIds] };
  return { ...asset, issues: issue.shares === 0 ? issues.delete(enterprise) : issues.set(enterprise, issue) };
}
