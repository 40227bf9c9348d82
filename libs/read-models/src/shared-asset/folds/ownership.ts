// Keeps the ownership shares and the costs of an asset up to date.
import { type EnterpriseId } from '@jointly/kernel';
import type { AssetDetails } from '../file-documents';
import type { AssetTables } from '../tables';
import { updateAssetDetails, type AssetFolds, type EventOfType } from './update';

export const ownershipFolds = {
  ShareIssued: (event, tables) => {
    const { enterpriseId, shares } = event.data;
    updateAssetDetails(event, tables, (file) => ({ shares: withShares(file.shares, enterpriseId, shares) }));
  },
  ShareWithdrawn: (event, tables) => {
    const { enterpriseId, shares } = event.data;
    updateAssetDetails(event, tables, (file) => ({ shares: withShares(file.shares, enterpriseId, -shares) }));
  },
  ShareTransferred: (event, tables) => {
    const { enterpriseId, to, shares } = event.data;
    updateAssetDetails(event, tables, (file) => {
      const withoutGivenShares = withShares(file.shares, enterpriseId, -shares);
      return { shares: withShares(withoutGivenShares, to, shares) };
    });
  },
  AssetCostRecorded: (event, tables) => {
    const { sequence } = event;
    const { costId: id, evidence: _, ...cost } = event.data;
    tables.costs.put(id, {
      id,
      awaitsApproval: false,
      ...cost,
      voidedAt: null,
      since: sequence,
    });
    enterCost(event.data, cost.amount.minor, tables);
  },
  AssetCostApproved: ({ data }, tables) => {
    tables.costs.update(data.costId, { awaitsApproval: false });
    enterCost(data, data.amount.minor, tables);
  },
  AssetCostVoided: (event, tables) => {
    const { data, occurredAt: voidedAt } = event;
    tables.costs.update(data.costId, { voidedAt });
    // The cost is deducted from the period in which it was incurred.
    enterCost(data, -data.amount.minor, tables);
  },
} satisfies AssetFolds;

/**
 * Adds a cost to the ledger, or deducts it if `minor` is negative. A cost that waits for approval was never added, so
 * voiding it deducts nothing.
 */
const enterCost = (
  {
    assetId,
    costId,
    variable,
    incurredAt,
    ...otherFields
  }: EventOfType<'AssetCostRecorded' | 'AssetCostApproved'>['data'],
  minor: number,
  { ledger }: AssetTables,
): void => {
  if ('awaitsApproval' in otherFields) return;
  ledger.append({
    asset: assetId,
    at: incurredAt,
    kind: variable ? 'VARIABLE_COST' : 'FIXED_COST',
    // These two fields say from whom an income came.
    enterprise: null,
    member: null,
    reference: costId,
    minor,
    units: null,
  });
};

/** Adds shares to a holder's, or deducts them if `change` is negative. A holder without shares is left out. */
function withShares(
  holdings: AssetDetails['shares'],
  enterpriseId: EnterpriseId,
  change: number,
): AssetDetails['shares'] {
  const sharesBefore = holdings.find((holding) => holding.enterpriseId === enterpriseId)?.shares ?? 0;
  const others = holdings.filter((holding) => holding.enterpriseId !== enterpriseId);
  return sharesBefore + change === 0 ? others : [...others, { enterpriseId, shares: sharesBefore + change }];
}
