// Describes a proposal to enter, correct or withdraw the record of a past joint action.
import {
  calculateRecordTotal,
  joinInput,
  readProposedStatement,
  readRecordCurrency,
  type RecordInput,
} from '@jointly/domain';
import type { JsonObject, Money } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';

/**
 * Returns the proposal's amount in `fields`. `lists` has the hashes of the papers that may show several members, which
 * members must not open. The invoice is such a paper. So is the evidence for the comparison, if a member's row states
 * what that member would have paid `alone`.
 * @param approvedTotal the total of the version that counts, which a withdrawal takes back
 */
export function describeProposedRecord(event: Recorded, approvedTotal: Money | undefined) {
  const commandInput = joinInput(event.data['said'] as JsonObject, event.data);
  // Only a withdrawal has no rows.
  if (!('rows' in commandInput)) return { fields: { amount: approvedTotal ?? null }, lists: [] };
  const input = readProposedStatement(commandInput) as RecordInput;
  const amount = calculateRecordTotal(input, readRecordCurrency(input));
  const lists = [input.evidence, ...(input.rows.some(({ alone }) => alone) ? [input.comparisonEvidence] : [])];
  return { fields: { amount }, lists: lists.flatMap((paper) => paper?.sha256 ?? []) };
}
