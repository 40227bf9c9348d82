import {
  campaigns,
  consortia,
  directory,
  fundings,
  fundingShape,
  sharedAssets,
  type FundingDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { campaignVisibility } from '../campaign/campaign.queries';
import { consortiumVisibility } from '../consortium/consortium.queries';
import { defineQuery } from '../../core/queries/queries';
import { visiblePart } from '../../core/queries/visibility';
import type { Viewer } from '../../core/queries/viewer';
import { assetVisibility } from '../shared-asset/asset.queries';

interface OfAction {
  /** The id of the funded joint action. */
  readonly id: string;
}

/** Queries wait until these read models include what the client wrote before. */
const waitsFor = [fundings, sharedAssets, consortia, campaigns, directory].map(({ name }) => name);

/** Finds a viewer's rights in a joint action, by its kind. Only these kinds can raise money. */
const visibilities: Readonly<Record<string, typeof consortiumVisibility>> = {
  sharedAsset: assetVisibility,
  consortium: consortiumVisibility,
  campaign: campaignVisibility,
};

/** The fundings as the viewer may see them, by their rights in the joint action. */
async function visibleTo(viewer: Viewer, { id }: OfAction, models: ReadModels): Promise<FundingDocument[]> {
  const found = await models.fundings.of(viewer.association, id);
  if (found.length === 0) return [];
  const visibility = await visibilities[found[0]!.action.kind]!(viewer, id, models);
  return found.map((funding) => visiblePart(visibility, fundingShape, funding));
}

/** Returns the latest last. */
export const fundingsOf = defineQuery({ waitsFor, answer: visibleTo });

/** Null if there was never a funding. */
export const latestFunding = defineQuery({
  waitsFor,
  answer: async (viewer, of: OfAction, models): Promise<FundingDocument | null> =>
    (await visibleTo(viewer, of, models)).at(-1) ?? null,
});
