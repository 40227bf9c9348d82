// Rejects or withdraws a baseline, a price or a run's cost that waits for a second person. `waitingProposal` adds the
// rule that such a proposal must exist. Its first argument returns the proposer, or undefined if nothing waits.
import { described, recordAs } from '@jointly/kernel';
import { coordinatorsAndTreasurers, mayKeepBooks, requiresRole } from '../../../authority';
import { waitingProposal } from '../../../framework/approval';
import { idSchema } from '../../../framework/schemas';
import { isNoDelegate } from '../../../joint-action/another-person';
import type { Asset } from '../state/asset';
import { assetCommand } from './asset-command';

export const RejectHireBaseline = assetCommand({
  type: 'RejectHireBaseline',
  description: 'Another person rejects a rate of comparison that is not verified yet, or its proposer withdraws it.',
  fields: { baselineId: described(idSchema, 'The rate of comparison.') },
  allowed: [requiresRole('VERIFIER')],
  ...waitingProposal(
    ({ baselines }: Asset, { baselineId }: { readonly baselineId: string }) => {
      const baseline = baselines.get(baselineId);
      return baseline?.verifiedAt ? undefined : baseline?.declaredBy;
    },
    [isNoDelegate],
  ),
  decide: recordAs('HireBaselineRejected'),
});

export const RejectAssetPrice = assetCommand({
  type: 'RejectAssetPrice',
  description: 'Another person rejects an asset’s price that waits for approval, or its proposer withdraws it.',
  allowed: mayKeepBooks,
  ...waitingProposal(({ recorded }: Asset) => recorded?.by),
  decide: recordAs('AssetPriceRejected'),
});

export const RejectRunCost = assetCommand({
  type: 'RejectRunCost',
  description:
    'Another person rejects the cost of a run that waits for approval, or its proposer withdraws it. The right cost is then entered as a correction.',
  fields: { runId: described(idSchema, 'The run.') },
  allowed: coordinatorsAndTreasurers,
  ...waitingProposal(({ runs }: Asset, { runId }: { readonly runId: string }) => {
    const statedCost = runs.get(runId)?.stated;
    return statedCost?.isRejected ? undefined : statedCost?.by;
  }),
  decide: recordAs('RunCostRejected'),
});
