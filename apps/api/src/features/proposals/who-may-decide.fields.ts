// These fields say who can decide on a proposal. Officers are asked first. Members' delegates stand in only if no
// officer can decide, for example because all officers have an interest in the matter.
import { flatMapAsync, uniq, sortBy } from 'es-toolkit';
import { bookOfCommand, refusalsForInterest } from '@jointly/domain';
import type { PersonId } from '@jointly/kernel';
import {
  itemShape,
  personShape,
  proposalOn,
  proposalShape,
  sharedAssets,
  type ProposalDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { Identified } from '../../core/entities/entity-registry';
import { defineField } from '../../core/fields/define-field';
import { mandates, peopleShownTo } from '../parties/association.fields';
import { filterAsync } from '../../core/queries/filter-async';
import { Viewer } from '../../core/rights/viewer';
import { waitsFor } from './proposal.fields';
import { addInvolvement, mayDecide, refusalOfStep } from './rights';
import { defineQuery } from '../../core/queries/query';
import { isStillReminded } from '../joint-actions/tasks';

/** The most delegates of members who are checked and shown. A large association has thousands. */
const maxDelegates = 100;

/** Everybody who can decide on it now; nobody if it is decided. */
export const whoMayDecide = defineField(proposalShape, 'waitsFor', {
  description:
    'The people who can decide on it now. Empty once it is decided. Members’ delegates are listed only if no officer can decide. Of them, only coordinators and treasurers see others than themselves, 100 at most.',
  type: [personShape],
  cost: 100,
  waitsFor: [...waitsFor, sharedAssets],
  async answer(viewer, { id }, models) {
    const deciders = await findDeciders(id, viewer, models);
    return peopleShownTo(viewer, deciders ?? [], models);
  },
});

/** Everybody who can decide on the proposal with this id, including people whom the viewer may not see. */
const allDeciders = defineQuery({
  waitsFor: whoMayDecide.waitsFor,
  answer: (viewer, id: string, models) => findDeciders(id, viewer, models, { seesAll: true }),
});

/** Whether an officer can decide on it as soon as a member's time to answer is over. */
const waitsForNotice = defineQuery({
  waitsFor: whoMayDecide.waitsFor,
  async answer(viewer, id: string, models) {
    const [proposal] = await models.proposals.byIds([id]);
    if (!proposal) return false;
    const waiting = await filterAsync([...viewer.officers], async (person) => {
      const officer = await Viewer.of(person, models);
      const withInvolvement = await addInvolvement(officer, proposal, models);
      return (await refusalOfStep(officer, proposal.approve, withInvolvement, models))?.code === 'NOTICE_RUNS';
    });
    return waiting.length > 0;
  },
});

export const noApprover = defineField(proposalShape, 'noApprover', {
  description: 'If it is open and nobody can decide on it: what to do, in English. Otherwise null.',
  type: String,
  nullable: true,
  cost: 100,
  async resolve({ id }: ProposalDocument, { ask }) {
    const deciders = await ask(allDeciders, id);
    return deciders?.length === 0 && !(await ask(waitsForNotice, id))
      ? 'Nobody can approve this now. Appoint one more officer who has no part in it.'
      : null;
  },
});

/**
 * Whether the proposal only asks a second person to check a saving, so that no step waits for it. That holds for the
 * gain of a sale or a campaign, and for a machine's baseline. A purchase's baseline differs, since offers wait for it.
 */
const holdsNothingUp = ({ kind, assetId }: ProposalDocument): boolean =>
  kind === 'GAIN' || (kind === 'BASELINE' && Boolean(assetId));

/** Nobody is asked for such a check for ever. It stays possible. */
export const isStillAskedFor = (proposal: ProposalDocument, models: ReadModels): boolean =>
  !holdsNothingUp(proposal) || isStillReminded(proposal.proposedAt, models);

/** Whether a proposal is dormant: it holds nothing up, and nobody can decide on it at present. */
export const dormancy = defineQuery({
  waitsFor: whoMayDecide.waitsFor,
  answer: async (viewer, proposal: ProposalDocument, models) =>
    holdsNothingUp(proposal) && (await allDeciders.answer(viewer, proposal.id, models))?.length === 0,
});

/** The delegates who can decide on the proposal with this id. Empty if it is not open, or if an officer can decide. */
const delegatesInPlaceOfOfficers = defineQuery({
  waitsFor: whoMayDecide.waitsFor,
  async answer(viewer, id: string, models): Promise<PersonId[]> {
    const [proposal] = await models.proposals.byIds([id]);
    if (proposal?.status !== 'OPEN') return [];
    const officers = await officersWhoMayDecide(proposal, viewer, models);
    if (officers.length > 0) return [];
    return (await findDeciders(id, viewer, models, { seesAll: true })) ?? [];
  },
});

export const waitsForMember = defineField(itemShape, 'waitsForMember', {
  description: 'Whether it needs the approval of a member’s delegate, because no officer can give it.',
  type: Boolean,
  cost: 100,
  resolve: async ({ id }: Identified, { ask }) => (await ask(delegatesInPlaceOfOfficers, proposalOn(id))).length > 0,
});

/**
 * The people who can decide on a proposal, or undefined if it is not open. Delegates are asked only if no officer can
 * decide. Without `seesAll`, only the viewer and the delegates whose mandates they may see are found.
 */
async function findDeciders(id: string, viewer: Viewer, models: ReadModels, { seesAll = viewer.seesMembers } = {}) {
  const [proposal] = await models.proposals.byIds([id]);
  if (proposal?.status !== 'OPEN') return undefined;
  const officers = await officersWhoMayDecide(proposal, viewer, models);
  if (officers.length > 0) return officers;
  // A proposal that is about no enterprise gets an id that matches no mandate.
  const { enterpriseId = 'none' } = proposal;
  const visibleMandates = seesAll
    ? await models.directory.mandates()
    : await mandates.answer(viewer, { id: enterpriseId }, models);
  const currentMandates = visibleMandates.filter(({ endedAt }) => !endedAt);
  // The delegates of the enterprise that the proposal is about come first, since the list is cut off.
  const sortedMandates = sortBy(currentMandates, [(mandate) => (mandate.enterpriseId === enterpriseId ? 0 : 1)]);
  const candidates = [viewer.person, ...sortedMandates.map(({ personId }) => personId)];
  return keepDeciders(candidates.slice(0, maxDelegates), proposal, models);
}

/** The officers, and the custodians of its asset, who can decide on it now. */
export async function officersWhoMayDecide(proposal: ProposalDocument, viewer: Viewer, models: ReadModels) {
  const asset = proposal.assetId && (await models.sharedAssets.asset(proposal.assetId));
  const custodians = asset ? asset.custodianIds : [];
  // A proposed change keeps the input of its command in `said`.
  const commandInput = proposal.data['said'] ?? proposal.data;
  // The input names a book: the accounts of the association or of a consortium. Each book has its own officers.
  const { officers } = await viewer.withRightsIn(bookOfCommand(commandInput));
  return keepDeciders([...officers, ...custodians], proposal, models);
}

/** The firms of the officers who can't decide on it because they have an interest. */
export async function findInterestedFirms(proposal: ProposalDocument, viewer: Viewer, models: ReadModels) {
  if (proposal.status !== 'OPEN' || proposal.proposedById === viewer.person) return [];
  return flatMapAsync([...viewer.officers], async (person): Promise<string[]> => {
    const officer = await Viewer.of(person, models);
    const refusal = await refusalOfStep(officer, proposal.approve, proposal, models);
    const hasInterest = refusal ? refusalsForInterest.includes(refusal.code) : false;
    return hasInterest ? [...(await officer.ownEnterprises())] : [];
  });
}

/** Keeps the people who can decide on the proposal now. */
export const keepDeciders = (
  people: readonly PersonId[],
  proposal: ProposalDocument,
  models: ReadModels,
): Promise<PersonId[]> =>
  filterAsync(uniq(people), async (person) => {
    const decider = await Viewer.of(person, models);
    return mayDecide(decider, await addInvolvement(decider, proposal, models), models);
  });
