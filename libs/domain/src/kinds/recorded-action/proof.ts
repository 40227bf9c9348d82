// Judges whether the saving of a record is proven (`isHard`), or only an estimate. A record is a joint action that was
// entered afterwards. Its saving is measured against the "price alone", which a member would have had by itself.
import type { Static } from '@sinclair/typebox';
import { isEqual, pick } from 'es-toolkit';
import { enumSchema, type EnterpriseId } from '@jointly/kernel';
import { hasProofOfSaving, type SavingPapers } from '../../joint-action/proof-of-saving';
import type { ActiveAssociation } from '../../party-states/association/state';
import { calculateRecordShares } from './shares';
import type { RecordStatement } from './statement';

const pickJudgedFacts = (record: RecordStatement & SavingPapers) => ({
  ...pick(record, ['happenedAt', 'comparedAt', 'amount', 'costs', 'commission', 'priceAlone', 'rows']),
  papers: [record.evidence?.sha256, record.comparisonEvidence?.sha256],
});

export const recordProofSchema = enumSchema('RecordProof', 'Whether the saving of a record is proven.', {
  PROVEN: 'The bill and a separate paper with the price alone prove it.',
  LACKS_PAPERS: 'It is an estimate. A paper is missing, or the price alone is not from the 30 days before.',
  APPROVER_SELLS: 'It is an estimate, since everybody who approves the sale has a part in it.',
  NOT_COMPARED: 'There is no price alone, so only the participation counts.',
});

/**
 * @param firmsOfApprovers has, for each approver, their firms in the record
 * @param before the version that is corrected. Its proof stays while the figures, days and papers are the same.
 */
export function judgeRecordProof(
  statement: RecordStatement,
  firmsOfApprovers: readonly (readonly EnterpriseId[])[],
  { currency, timeZone }: Pick<ActiveAssociation, 'currency' | 'timeZone'>,
  before?: RecordStatement & { readonly isHard?: boolean },
): Static<typeof recordProofSchema> {
  if (!calculateRecordShares(statement, currency).some(({ alone }) => alone)) return 'NOT_COMPARED';
  if (!hasProofOfSaving(statement, timeZone)) return 'LACKS_PAPERS';
  if (before?.isHard && isEqual(pickJudgedFacts(before), pickJudgedFacts(statement))) return 'PROVEN';
  return statement.kind === 'SALE' && firmsOfApprovers.every((firms) => firms.length > 0) ? 'APPROVER_SELLS' : 'PROVEN';
}
