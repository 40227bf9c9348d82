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
    enterCost(event.data, 1, tables);
  },
  AssetCostApproved: ({ data }, tables) => {
    tables.costs.update(data.costId, { awaitsApproval: false });
    enterCost(data, 1, tables);
  },
  AssetCostVoided: (event, tables) => {
    const { data, occurredAt: voidedAt } = event;
    tables.costs.update(data.costId, { voidedAt });
    // The cost is deducted from the period in which it was incurred.
    enterCost(data, -1, tables);
  },
} satisfies AssetFolds;

/**
 * Adds a cost to the ledger, without reclaimed tax, or deducts it if `sign` is -1. A cost that waits for approval was
 * never added, so voiding it deducts nothing.
 */
const enterCost = (
  {
    assetId,
    costId,
    variable,
    incurredAt,
    ...otherFields
  }: EventOfType<'AssetCostRecorded' | 'AssetCostApproved'>['data'],
  sign: 1 | -1,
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
    minor: sign * (otherFields.amount.minor - (otherFields.reclaimedTax?.minor ?? 0)),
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
