// An estimate is a past joint action that officers record without bills and papers. It posts nothing and proves no
// saving. So two officers are enough, even if their own firms have a stake in it. The mark `isEstimate` is stored,
// since older records needed an impartial third person in that case, and the audit still checks them for it.
import { compact } from 'es-toolkit';
import { inputRefusal, type Refusal } from '@jointly/kernel';
import type { SavingPapers } from '../../joint-action/proof-of-saving';
import type { RecordChange, RecordStatement } from './statement';

/** An approved split keeps its paper in `receipt`. */
type WithPapers = RecordStatement & SavingPapers & { readonly receipt?: object };

const hasBillsOrPapers = ({ settlement, evidence, comparisonEvidence, receipt }: WithPapers): boolean =>
  settlement === 'BILLED' || Boolean(evidence ?? comparisonEvidence ?? receipt);

export const estimateRefusal = (statement: RecordStatement): Refusal | undefined =>
  statement.isEstimate && hasBillsOrPapers(statement)
    ? inputRefusal('isEstimate', 'must be left out for a record with bills or papers')
    : undefined;

/** Whether the change enters or withdraws an estimate, and replaces no bills or papers. */
export const changesOnlyEstimate = ({ before, after }: RecordChange): boolean =>
  (after ?? before)?.isEstimate === true && !compact([before, after]).some(hasBillsOrPapers);
