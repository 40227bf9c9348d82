import { keepsBooks, type MemberVisit } from '../../visit';

interface Papers {
  readonly evidence: unknown;
  readonly comparisonEvidence?: unknown;
}

/** Says more exactly what a record with `LACKS_PAPERS` lacks, if the viewer sees all its papers. */
export function findMissingProof(visit: MemberVisit, { evidence, comparisonEvidence }: Papers) {
  if (!keepsBooks(visit) || (!evidence && !comparisonEvidence)) return 'LACKS_PAPERS';
  if (!evidence) return 'LACKS_INVOICE';
  return comparisonEvidence ? 'LACKS_RECENT_PRICE' : 'LACKS_PRICE_PAPER';
}
