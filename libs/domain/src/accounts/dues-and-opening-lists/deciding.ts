// A second person approves or rejects a batch, or a reversal of some of its lines. A batch is a list of amounts that
// are posted together: a run of dues, charges or credits, or the opening list of a book.
import { Type } from '@sinclair/typebox';
import { accept, ifSet, optional, type Refusal } from '@jointly/kernel';
import type { Proposed } from '../../framework/approval';
import { bookOfCommand } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { idSchema, objectionSchema } from '../../framework/schemas';
import {
  batchApproval,
  batchId,
  exists,
  getBatch,
  isNotOwnAccount,
  partyId,
  type BatchRule,
  type OnBatch,
} from './batch-command';
import { refusal } from './refusals';
import type { Batches } from './state';

/** Finds who proposed the batch or its reversal, or returns why it can't be decided. A rejected batch has no lines. */
function findBatchOrReversal(state: Batches, data: OnBatch): Proposed | Refusal {
  if (!state.batches.has(data.batchId)) return noSuch('proposal');
  const { isApproved, postings, reversal, proposedBy } = getBatch(state, data);
  if (data.reversalId !== undefined)
    return reversal?.reversalId === data.reversalId ? { by: reversal.proposedBy } : noSuch('proposal');
  if (isApproved) return refusal('ALREADY_DECIDED', { status: 'confirmed' });
  return postings.lines.length === 0 ? refusal('ALREADY_DECIDED', { status: 'rejected' }) : { by: proposedBy };
}

/** The approval must name the same party as the reversal. Otherwise `isNotOwnAccount` would check another member. */
const namesItsParty: BatchRule<OnBatch> = ({ data }, state) => {
  const { reversal } = getBatch(state, data);
  if (!reversal) return undefined;
  // A reversal that is not for one party has the owner of the book as its party.
  const namedPartyId = data.partyId ?? bookOfCommand(data);
  return reversal.partyId === namedPartyId ? undefined : noSuch('proposal');
};

export const [ApproveBatch, RejectBatch] = batchApproval({
  fields: { batchId, reversalId: optional(idSchema, 'The reversal. Absent for the batch itself.') },
  rules: [exists],
  findProposal: findBatchOrReversal,
  approve: {
    type: 'ApproveBatch',
    description:
      'Another person approves a run of dues, an opening list, or the reversal of one. From then on it counts.',
    fields: {
      partyId,
      favouredIds: optional(Type.Array(idSchema), 'The members of a credit or a lower amount that not all get.'),
    },
    rules: [namesItsParty, isNotOwnAccount],
    decide: ({ data }, state) => {
      const { postings, reversal } = getBatch(state, data);
      if (!reversal) return accept({ type: 'BatchApproved', data: postings });
      const { reversalId, lines, replacement, corrected } = reversal;
      const reversalData = { ...postings, reversalId, lines, ...ifSet({ replacement }), ...corrected };
      return accept({ type: 'BatchReversed', data: reversalData });
    },
  },
  reject: {
    type: 'RejectBatch',
    description:
      'Another person, or the person who proposed it, rejects a run of dues, an opening list, or a reversal.',
    fields: { reason: objectionSchema },
    decide: ({ data }) => accept({ type: 'BatchRejected', data: { ...data, ownerId: bookOfCommand(data) } }),
  },
});
