// Says why the saving of a record is proven or estimated, also to people who may not open its papers.
import { judgeRecordProof, recordProofSchema } from '@jointly/domain';
import { orThrow } from '@jointly/kernel';
import { directory, recordedActions, recordedActionShape, type RecordedActionDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import { requireAssociation } from '../../core/queries/states';

const proofOfPapers = defineQuery({
  waitsFor: [recordedActions, directory],
  async answer(_viewer, { id }: { readonly id: string }, models) {
    const record = orThrow((await models.recordedActions.recordsById([id]))[0], 'the record');
    const association = await requireAssociation(models);
    // The proof depends on the papers and on each approver's firms. An impartial approver leaves only the papers.
    const oneApproverWithoutFirm = [[]];
    const statement = { ...record, rows: [...record.rows], paidBy: [...(record.paidBy ?? [])] };
    return judgeRecordProof(statement, oneApproverWithoutFirm, association);
  },
});

export const proof = defineField(recordedActionShape, 'proof', {
  description: 'Whether its saving is proven, or why not. Before the approval, this is only about its papers.',
  type: recordProofSchema,
  async resolve({ id, isHard: isProven, approvedAt }: RecordedActionDocument, { ask }) {
    if (isProven) return 'PROVEN';
    const byPapers = await ask(proofOfPapers, { id });
    // If an approved record is unproven despite good papers, it is a sale in which all its approvers took part.
    return byPapers === 'PROVEN' && approvedAt ? 'APPROVER_SELLS' : byPapers;
  },
});
