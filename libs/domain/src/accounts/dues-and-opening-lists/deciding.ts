// A second person approves or rejects a batch. Taking one back needs two people too.
import { Type } from '@sinclair/typebox';
import { accept, described, newId, optional, type Refusal } from '@jointly/kernel';
import type { Proposed } from '../../framework/approval';
import { getOrThrow } from '../../framework/get-or-throw';
import { bookOfCommand } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { idSchema, objectionSchema, reasonSchema } from '../../framework/schemas';
import { batchCommand, batchApproval, isNotOwnAccount, type BatchRule } from './batch-command';
import { refusal } from './refusals';
import type { Batch, Batches } from './state';

const batchId = described(idSchema, 'The run of dues, or the opening list.');
const partyId = optional(idSchema, 'The member or supplier whose lines are taken back. Absent for all lines.');

interface OnBatch {
  readonly batchId: string;
  readonly reversalId?: string;
  readonly partyId?: string;
}

const notFound = noSuch('run of dues or opening list', 'batchId');
const getBatch = ({ batches }: Batches, data: OnBatch): Batch => getOrThrow(batches, data.batchId);

const exists: BatchRule<OnBatch> = ({ data }, { batches }) => (batches.has(data.batchId) ? undefined : notFound);

function findBatchOrReversal(state: Batches, data: OnBatch): Proposed | Refusal {
  const { isApproved, postings, reversal, proposedBy } = getBatch(state, data);
  if (data.reversalId !== undefined)
    return reversal?.reversalId === data.reversalId ? { by: reversal.proposedBy } : noSuch('proposal');
  if (isApproved) return refusal('ALREADY_DECIDED', { status: 'confirmed' });
  return postings.lines.length === 0 ? refusal('ALREADY_DECIDED', { status: 'rejected' }) : { by: proposedBy };
}

/** Otherwise `isNotOwnAccount` would look at another member. */
const namesItsParty: BatchRule<OnBatch> = ({ data }, state) => {
  const { reversal } = getBatch(state, data);
  return !reversal || reversal.partyId === (data.partyId ?? bookOfCommand(data)) ? undefined : noSuch('proposal');
};

export const [ApproveBatch, RejectBatch] = batchApproval({
  fields: { batchId, reversalId: optional(idSchema, 'The reversal. Absent for the batch itself.') },
  rules: [exists],
  findProposal: findBatchOrReversal,
  approve: {
    type: 'ApproveBatch',
    description:
      'Another person approves a run of dues, an opening list, or the reversal of one. From then on it counts.',
    fields: { partyId, favouredIds: optional(Type.Array(idSchema), 'The members of a credit that not all get.') },
    rules: [namesItsParty, isNotOwnAccount],
    decide: ({ data }, state) => {
      const { postings, reversal } = getBatch(state, data);
      if (!reversal) return accept({ type: 'BatchApproved', data: postings });
      const { reversalId, lines } = reversal;
      return accept({ type: 'BatchReversed', data: { ...postings, reversalId, lines } });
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

const linesToReverse = (state: Batches, data: OnBatch) =>
  getBatch(state, data).postings.lines.filter(({ party }) => data.partyId === undefined || party?.id === data.partyId);

const canBeReversed: BatchRule<OnBatch> = ({ data }, state) => {
  const { isApproved, reversal } = getBatch(state, data);
  if (reversal) return refusal('REVERSAL_WAITS');
  return isApproved && linesToReverse(state, data).length > 0 ? undefined : refusal('NOTHING_TO_TAKE_BACK');
};

export const ReverseBatch = batchCommand({
  type: 'ReverseBatch',
  description:
    'A treasurer or coordinator takes back a run of dues or an opening list, for all or for one party. Once another person approves, its lines are reversed on their own accounting date, what was paid for them becomes credit, and they can be entered again.',
  fields: { batchId, partyId, reason: described(reasonSchema, 'What was wrong.') },
  rules: [exists, isNotOwnAccount, canBeReversed],
  decide: ({ id, data }, state) => {
    const { reason, partyId: whose = bookOfCommand(data) } = data;
    const reversal = { reversalId: newId('reversal', id), partyId: whose, reason, lines: linesToReverse(state, data) };
    return accept({ type: 'BatchReversalProposed', data: { ...getBatch(state, data).postings, ...reversal } });
  },
});
