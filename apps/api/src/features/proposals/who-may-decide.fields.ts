import { uniq } from 'es-toolkit';
import { bookOfCommand, ConfirmRole, ConfirmRules } from '@jointly/domain';
import type { PersonId } from '@jointly/kernel';
import {
  personShape,
  proposalShape,
  sharedAssets,
  type PersonDocument,
  type ProposalDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { defineField } from '../../core/fields/define-field';
import { mandates, peopleShownTo } from '../parties/association.fields';
import { filterAsync } from '../../core/queries/filter-async';
import { Viewer } from '../../core/rights/viewer';
import { waitsFor } from './proposal.fields';
import { addInvolvement, mayDecide } from './rights';

/** The most delegates of members who are checked and shown. A large association has thousands. */
const maxDelegates = 100;

/** Everybody who can decide on it now; nobody if it is decided. */
export const whoMayDecide = defineField(proposalShape, 'waitsFor', {
  description:
    'The people who can decide on it now. Empty once it is decided. Members’ delegates are listed only if no officer can decide. Of them, only coordinators and treasurers see others than themselves, 100 at most.',
  type: [personShape],
  cost: 100,
  waitsFor: [...waitsFor, sharedAssets],
  async answer(viewer, { id }, models): Promise<PersonDocument[]> {
    const [proposal] = await models.proposals.byIds([id]);
    if (proposal?.status !== 'OPEN') return [];
    const deciding = await officersWhoMayDecide(proposal, viewer, models);
    // Delegates are asked only if no officer can decide.
    if (deciding.length === 0)
      deciding.push(...(await whoCan(await delegatesFor(proposal, viewer, models), proposal, models)));
    return peopleShownTo(viewer, deciding, models);
  },
});

/** The officers, and the custodians of its asset, who can decide on it now. */
export async function officersWhoMayDecide(proposal: ProposalDocument, viewer: Viewer, models: ReadModels) {
  const asset = proposal.assetId && (await models.sharedAssets.asset(proposal.assetId));
  const { officers } = await viewer.withRightsIn(bookOfCommand(proposal.data));
  return whoCan([...officers, ...(asset ? asset.custodianIds : [])], proposal, models);
}

const whoCan = (people: readonly PersonId[], proposal: ProposalDocument, models: ReadModels): Promise<PersonId[]> =>
  filterAsync(uniq(people), async (person) => {
    const decider = await Viewer.of(models.association, person, models.load, models.clock);
    return mayDecide(decider, await addInvolvement(decider, proposal, models), models);
  });

/**
 * Delegates who may be able to decide: those of any member on a role or on rules, and those of the enterprise on what is about it.
 * Only people who may see an enterprise's mandates learn who its delegates are. Others find at most themselves.
 */
async function delegatesFor(
  { approve, enterpriseId }: ProposalDocument,
  viewer: Viewer,
  models: ReadModels,
): Promise<PersonId[]> {
  const { person, seesMembers } = viewer;
  const ofEnterprise = enterpriseId === undefined ? [] : await mandates.answer(viewer, { id: enterpriseId }, models);
  const ofMembers =
    [ConfirmRole.type, ConfirmRules.type].includes(approve) && seesMembers ? await models.directory.mandates() : [];
  const current = [...ofEnterprise, ...ofMembers].filter(({ endedAt }) => endedAt === null);
  return uniq([person, ...current.map(({ personId }) => personId)]).slice(0, maxDelegates);
}
