// The auditor's review lists the "gains" of officers' firms, such as a bill that was taken back. But a correction may
// take a whole bill back and post a new one. The firm then gains only the difference. If a bill of 9,000 is corrected
// to 8,500, the gain is 500. If it is corrected to 10,000, there is none.
import { groupBy, sumAmounts } from '@jointly/kernel';
import { movesMoney, type FollowedPosting } from './documents';

const isNewBill = (posting: FollowedPosting) => posting.amount.minor > 0 && !posting.undoes && !movesMoney(posting);

/** Lowers the gain of each reversal by what the same decision billed that party anew. A new bill counts only once. */
export function deductNewBills(postings: readonly FollowedPosting[]): FollowedPosting[] {
  const decisions = groupBy(postings, ({ decisionId, partyId }) => `${decisionId} ${partyId}`);
  return [...decisions.values()].flatMap((ofDecision) => {
    let billed = sumAmounts(ofDecision.filter(isNewBill));
    return ofDecision.map((posting) => {
      const deducted = posting.undoes ? Math.min(posting.gained, billed) : 0;
      billed -= deducted;
      return { ...posting, gained: posting.gained - deducted };
    });
  });
}
