// A joint action can share its surplus among members. Each such payout is a distribution, and the sharing terms say how
// it is divided. The kinds of joint action use these queries for their own fields.
import { orThrow } from '@jointly/kernel';
import { distributions, distributionShape, type DistributionDocument, defineDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { Identified } from '../../core/entities/entity-registry';
import { defineQuery } from '../../core/queries/query';
import { visiblePart } from '../../core/rights/visibility';
import type { Viewer } from '../../core/rights/viewer';
import { sharingOutCommands } from '../joint-actions/kind';
import { kindOf, readModelsOfKinds } from '../joint-actions/kinds';
import { defaultTerms, sharingOutStream, sharingTerms, type SharingOutState, type SharingTerms } from '@jointly/domain';
import { stateLoader } from '../../core/queries/states';

const waitsFor = [distributions, readModelsOfKinds(sharingOutCommands)];

/** The distributions as the viewer may see them, by their rights in the joint action. */
async function loadVisibleDistributions(
  viewer: Viewer,
  { id }: Identified,
  models: ReadModels,
): Promise<DistributionDocument[]> {
  const documents = await models.distributions.ofAction(id);
  if (documents.length === 0) return [];
  const loadVisibility = orThrow(kindOf(id).visibility, 'the visibility of a kind that shares out');
  const visibility = await loadVisibility(viewer, id, models);
  return documents.map((distribution) => visiblePart(visibility, distributionShape, distribution));
}

/** The distributions of a joint action, the latest last. */
export const actionDistributions = defineQuery({ waitsFor, answer: loadVisibleDistributions });

/** The latest distribution of a joint action. Null if none was ever proposed. */
export const latestDistribution = defineQuery({
  waitsFor,
  answer: async (viewer, action: Identified, models): Promise<DistributionDocument | null> =>
    (await loadVisibleDistributions(viewer, action, models)).at(-1) ?? null,
});

export const sharingTermsShape = defineDocument('SharingTerms', 'How a surplus is shared.', sharingTerms);

const loadPool = stateLoader<SharingOutState>(sharingOutStream);

/** The terms that were agreed last, even if they are not in force yet (`next`). Without any, the default terms. */
export const latestSharingTerms = defineQuery({
  // The state is loaded from the log, so no read model has to catch up.
  waitsFor: [],
  async answer(_viewer, { id }: Identified, models): Promise<SharingTerms> {
    const pool = await loadPool(id, models);
    return pool.status === 'ABSENT' ? defaultTerms : (pool.next ?? pool.terms);
  },
});
