// The saving of a past action is proven by two papers: the invoice (`evidence`), and a recent paper with the price of
// acting alone (`comparisonEvidence`). Without them, the API only says `LACKS_PAPERS`.
import { keepsBooks, type MemberVisit } from '../../visit';

interface Papers {
  readonly evidence: unknown;
  readonly comparisonEvidence?: unknown;
}

/**
 * Returns a code that says which paper is missing. If both are there, the second does not prove a recent price. Only
 * those who keep the books see all papers, so other viewers get the general code.
 */
export function findMissingProof(visit: MemberVisit, { evidence, comparisonEvidence }: Papers) {
  if (!keepsBooks(visit) || (!evidence && !comparisonEvidence)) return 'LACKS_PAPERS';
  if (!evidence) return 'LACKS_INVOICE';
  return comparisonEvidence ? 'LACKS_RECENT_PRICE' : 'LACKS_PRICE_PAPER';
}
