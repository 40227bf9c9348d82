// Says why the saving of a record is proven or estimated, also to people who may not open its papers.
import type { Static } from '@sinclair/typebox';
import { hasProofOfSaving } from '@jointly/domain';
import { enumSchema, orThrow } from '@jointly/kernel';
import { directory, recordedActions, recordedActionShape, type RecordVersionDocument } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';

const proofSchema = enumSchema('RecordProof', 'Whether the saving of a record is proven, or why it is not.', {
  PROVEN: 'The bill and a separate paper with the price alone prove it.',
  NO_COMPARISON: 'There is no price alone, and so no saving.',
  NO_BILL: 'The invoice or receipt is missing.',
  NO_PRICE_PAPER: 'The price alone has no paper of its own.',
  WRONG_DATE: 'The paper with the price alone has no date, is too old, or is from after the action.',
  APPROVED_BY_SELLER: 'Only people whose firms took part in the sale approved it.',
});

function judgeProof(version: RecordVersionDocument, timeZone: string): Static<typeof proofSchema> {
  const { isHard, parts, evidence, comparisonEvidence } = version;
  if (isHard) return 'PROVEN';
  if (!parts.some(({ alone }) => alone)) return 'NO_COMPARISON';
  if (!evidence) return 'NO_BILL';
  if (!comparisonEvidence || comparisonEvidence.sha256 === evidence.sha256) return 'NO_PRICE_PAPER';
  if (!hasProofOfSaving(version, timeZone)) return 'WRONG_DATE';
  return isHard === null ? 'PROVEN' : 'APPROVED_BY_SELLER';
}

class ProofArgs {
  @OptionalArg(Boolean, 'True to ask about the correction, if one waits.')
  ofCorrection?: boolean | null;
}

export const proof = defineField(recordedActionShape, 'proof', {
  description: 'Whether its saving is proven, or why not. Before the approval, this is only about its papers.',
  type: proofSchema,
  args: ProofArgs,
  waitsFor: [recordedActions, directory],
  async answer(_viewer, { id, ofCorrection }, models) {
    const record = orThrow((await models.recordedActions.recordsById([id]))[0], 'the record');
    const { timeZone } = orThrow(await models.directory.association(), 'the association');
    return judgeProof((ofCorrection && record.correction) || record, timeZone);
  },
});
