// Says why the saving of a record is proven or estimated, also to people who may not open its papers.
import { judgeRecordProof, recordProofSchema } from '@jointly/domain';
import { orThrow } from '@jointly/kernel';
import { directory, recordedActions, recordedActionShape } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';

export const proof = defineField(recordedActionShape, 'proof', {
  description: 'Whether its saving is proven, or why not. Before the approval, this is only about its papers.',
  type: recordProofSchema,
  waitsFor: [recordedActions, directory],
  async answer(_viewer, { id }, models) {
    const record = orThrow((await models.recordedActions.recordsById([id]))[0], 'the record');
    if (record.isHard) return 'PROVEN';
    const association = orThrow(await models.directory.association(), 'the association');
    const oneApproverWithoutFirm = [[]];
    const proofByPapers = judgeRecordProof(record, oneApproverWithoutFirm, association);
    return proofByPapers === 'PROVEN' && record.approvedAt ? 'APPROVER_SELLS' : proofByPapers;
  },
});
