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
async function visibleTo(viewer: Viewer, { id }: Identified, models: ReadModels): Promise<FundingDocument[]> {
  const found = await models.fundings.ofAction(id);
  if (found.length === 0) return [];
  const visibility = await kindOf(id).visibility!(viewer, id, models);
  return found.map((funding) => visiblePart(visibility, fundingShape, funding));
}

/** Returns the latest last. */
export const actionFundings = defineQuery({ waitsFor, answer: visibleTo });

/** Null if there was never a funding. */
export const latestFunding = defineQuery({
  waitsFor,
  answer: async (viewer, of: Identified, models): Promise<FundingDocument | null> =>
    (await visibleTo(viewer, of, models)).at(-1) ?? null,
});
