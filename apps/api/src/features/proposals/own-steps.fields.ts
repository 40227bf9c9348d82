// These fields say what the viewer can do with an open proposal: withdraw it, or reject it, and why it can't be
// approved. Each answer comes from trying the command against the present state, without recording anything.
import { isRefusalOfPerson } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { proposalShape, type ProposalDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { userError, userErrorShape } from '../../core/graphql/types/mutation-payload';
import { defineQuery } from '../../core/queries/query';
import type { Viewer } from '../../core/rights/viewer';
import { waitsFor } from './proposal.fields';
import { addInvolvement, findWithdrawal, refusalOfStep } from './rights';

/** Whether the rules would accept the command of this type on the proposal from the viewer now. */
async function maySend(viewer: Viewer, type: string | undefined, proposal: ProposalDocument, models: ReadModels) {
  if (!type || proposal.status !== 'OPEN') return false;
  // The rules need to know how the viewer is involved, such as for which member they act.
  const proposalWithInvolvement = await addInvolvement(viewer, proposal, models);
  const refusal = await refusalOfStep(viewer, type, proposalWithInvolvement, models);
  return refusal === undefined;
}

/** The command by which the viewer withdraws the proposal. Null unless they entered it. */
export const withdrawalOf = defineQuery({
  waitsFor,
  answer: async (viewer, proposal: ProposalDocument, models) =>
    (await findWithdrawal(viewer, proposal, models)) ?? null,
});

const withdrawable = defineQuery({
  waitsFor,
  answer: async (viewer, proposal: ProposalDocument, models) =>
    maySend(viewer, await findWithdrawal(viewer, proposal, models), proposal, models),
});

export const mayWithdraw = defineField(proposalShape, 'mayWithdraw', {
  description: 'Whether the viewer entered it and can withdraw it now, by `decide` with the verdict WITHDRAW.',
  type: Boolean,
  cost: 20,
  resolve: (proposal: ProposalDocument, { ask }) => ask(withdrawable, proposal),
});

const rejectable = defineQuery({
  waitsFor,
  answer: async (viewer, proposal: ProposalDocument, models) =>
    proposal.proposedById !== viewer.person && maySend(viewer, proposal.reject, proposal, models),
});

export const mayReject = defineField(proposalShape, 'mayReject', {
  description:
    'Whether somebody else entered it and the viewer can reject it now. Once its proposer has left, coordinators and treasurers can, even if they could not approve it.',
  type: Boolean,
  cost: 20,
  resolve: (proposal: ProposalDocument, { ask }) => ask(rejectable, proposal),
});

/** Why the proposal itself can't be approved. Null if it can, and for a viewer who could not reject it. */
const obstacleToApproval = defineQuery({
  waitsFor,
  async answer(viewer, storedProposal: ProposalDocument, models) {
    if (storedProposal.status !== 'OPEN' || storedProposal.proposedById === viewer.person) return null;
    const proposal = await addInvolvement(viewer, storedProposal, models);
    const refusal = await refusalOfStep(viewer, proposal.approve, proposal, models);
    if (!refusal) return null;
    // A refusal that is only about who the viewer is does not count as an obstacle. A proposal of the kind CHANGE is
    // the exception: such a refusal can also mean that the proposer has lost the right to make the change.
    const isOnlyAboutViewer = isRefusalOfPerson(refusal) && proposal.kind !== 'CHANGE';
    if (isOnlyAboutViewer) return null;
    const viewerMayReject = await maySend(viewer, proposal.reject, storedProposal, models);
    return viewerMayReject ? userError(refusal) : null;
  },
});

export const obstacle = defineField(proposalShape, 'obstacle', {
  description: 'Why it can’t be approved now, for a viewer who can reject it. Otherwise null.',
  type: userErrorShape,
  nullable: true,
  cost: 20,
  resolve: (proposal: ProposalDocument, { ask }) => ask(obstacleToApproval, proposal),
});
