import { orThrow } from '@jointly/kernel';
import { fundings, fundingShape, type FundingDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { Identified } from '../../core/entities/entity-registry';
import { defineQuery } from '../../core/queries/query';
import { visiblePart } from '../../core/rights/visibility';
import type { Viewer } from '../../core/rights/viewer';
import { fundingCommands } from '../joint-actions/kind';
import { kindOf, readModelsOfKinds } from '../joint-actions/kinds';

const waitsFor = [fundings, readModelsOfKinds(fundingCommands)];

/** The fundings as the viewer may see them, by their rights in the joint action. */
async function loadVisibleFundings(viewer: Viewer, { id }: Identified, models: ReadModels): Promise<FundingDocument[]> {
  const documents = await models.fundings.ofAction(id);
  if (documents.length === 0) return [];
  const loadVisibility = orThrow(kindOf(id).visibility, 'the visibility of a kind that has fundings');
  const visibility = await loadVisibility(viewer, id, models);
  return documents.map((funding) => visiblePart(visibility, fundingShape, funding));
}

/** Returns the fundings of a joint action, the oldest first. */
export const actionFundings = defineQuery({ waitsFor, answer: loadVisibleFundings });

/** Returns the latest funding of a joint action, or null if there never was one. */
export const latestFunding = defineQuery({
  waitsFor,
  answer: async (viewer, action: Identified, models): Promise<FundingDocument | null> =>
    (await loadVisibleFundings(viewer, action, models)).at(-1) ?? null,
});
