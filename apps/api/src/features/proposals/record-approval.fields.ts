import { Type } from '@sinclair/typebox';
import { findMissingApprovals, foreseesThirdPerson, personIdSchema, recordProofSchema } from '@jointly/domain';
import { described, optional } from '@jointly/kernel';
import { defineDocument, proposalShape, type ProposalDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import { loadWaitingRecord } from './record-changes';

const approvalShape = defineDocument('RecordApproval', 'How far the approval of a recorded action has come.', {
  approverIds: described(Type.Array(personIdSchema), 'Who has approved so far.'),
  officersNeeded: described(Type.Integer(), 'How many more officers must approve.'),
  needsImpartialApproval: described(
    Type.Boolean(),
    'Whether the officers who decided so far have a stake. A further officer must then approve or, without one, another member’s delegate.',
  ),
  willNeedImpartialApproval: described(
    Type.Boolean(),
    'Whether that will be so after the first approval, whichever coordinator or treasurer gives it. False once it is given.',
  ),
  proof: optional(
    recordProofSchema,
    'How the saving counts if the viewer approves. Who entered or approved it is told how it counts after an impartial approval. Null for a withdrawal.',
  ),
});

const approvalOfRecord = defineQuery({
  waitsFor: [],
  async answer(viewer, { proposal }: { readonly proposal: ProposalDocument }, models) {
    const waiting = await loadWaitingRecord(proposal, viewer, models);
    if (!waiting) return null;
    const { change, approvedBy: approverIds, firmsOf, proof } = waiting;
    const willNeedImpartialApproval =
      approverIds.length === 0 && foreseesThirdPerson(change, waiting.proposal.by, viewer.bookkeepers, firmsOf);
    return { ...findMissingApprovals(waiting, firmsOf), willNeedImpartialApproval, approverIds, proof };
  },
});

export const recordApproval = defineField(proposalShape, 'recordApproval', {
  description: 'Which approvals a recorded action still needs. Null for other proposals, and once it is decided.',
  type: approvalShape,
  nullable: true,
  cost: 20,
  resolve: (proposal: ProposalDocument, { ask }) =>
    proposal.recordedActionId ? ask(approvalOfRecord, { proposal }) : null,
});
