// The total and the second paper of a proposal about a recorded action.
import { calculateRecordTotal, joinInput, readRecordCurrency, type RecordInput } from '@jointly/domain';
import { ifSet, type JsonObject, type Money } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { withSealPlaces } from '../documents';
import type { ProposalDocument } from './documents';

/**
 * Also lists the hashes of the papers that may show several members. The comparison may if rows have their own.
 * @param approvedTotal is the total of the version that counts, which a withdrawal takes back
 */
export function describeProposedRecord(event: Recorded, approvedTotal: Money | undefined) {
  const said = joinInput(event.data['said'] as JsonObject, event.data);
  if (!('rows' in said)) return { fields: { amount: approvedTotal ?? null }, lists: [] };
  const input = said as RecordInput;
  const amount = calculateRecordTotal(input, readRecordCurrency(input));
  const comparisonEvidence = withSealPlaces(
    input.comparisonEvidence,
    event,
  ) as unknown as ProposalDocument['comparisonEvidence'];
  const lists = [input.evidence, ...(input.rows.some(({ alone }) => alone) ? [input.comparisonEvidence] : [])];
  return { fields: { amount, ...ifSet({ comparisonEvidence }) }, lists: lists.flatMap((paper) => paper?.sha256 ?? []) };
}
