// The total of a proposal about a recorded action.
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
 * Also lists the hashes of the papers that may show several members. The comparison may if rows have their own.
 * @param approvedTotal is the total of the version that counts, which a withdrawal takes back
 */
export function describeProposedRecord(event: Recorded, approvedTotal: Money | undefined) {
  const said = joinInput(event.data['said'] as JsonObject, event.data);
  if (!('rows' in said)) return { fields: { amount: approvedTotal ?? null }, lists: [] };
  const input = readProposedStatement(said) as RecordInput;
  const amount = calculateRecordTotal(input, readRecordCurrency(input));
  const lists = [input.evidence, ...(input.rows.some(({ alone }) => alone) ? [input.comparisonEvidence] : [])];
  return { fields: { amount }, lists: lists.flatMap((paper) => paper?.sha256 ?? []) };
}
