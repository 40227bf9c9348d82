import { fundings, fundingShape, type FundingDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { defineQuery } from '../../core/queries/query';
import { visiblePart } from '../../core/rights/visibility';
import type { Viewer } from '../../core/rights/viewer';
import { fundingCommands } from '../joint-actions/kind';
import { kindOf, readModelsOfKinds } from '../joint-actions/kinds';

interface OfAction {
  /** The id of the funded joint action. */
  readonly id: string;
}

/** Queries wait until these read models include what the client wrote before. */
const waitsFor = [fundings, readModelsOfKinds(fundingCommands)];

/** The fundings as the viewer may see them, by their rights in the joint action. */
async function visibleTo(viewer: Viewer, { id }: OfAction, models: ReadModels): Promise<FundingDocument[]> {
  const found = await models.fundings.ofAction(id);
  if (found.length === 0) return [];
  const visibility = await kindOf(id).visibility!(viewer, id, models);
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
