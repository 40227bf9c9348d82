import { money } from '@jointly/kernel';
import type { Proposal, ProposalsOf } from '../../framework/proposals';
import { associationBook } from '../../framework/streams';
import type { BatchEvent, BatchLine, BatchPostings } from './events';
import { debitOf, isOfDues, totalOfLines } from './totals';

type Listed = Pick<BatchPostings, 'batchId' | 'book' | 'lines'>;

/** The amount of an opening list is all that the book has and is owed, which is the total of its balance sheet. */
function amountOf(lines: readonly BatchLine[]) {
  const [debits, { currency }] = [lines.map(debitOf), lines[0]!.amount];
  const sideOf = (sign: number): number => debits.reduce((sum, minor) => sum + Math.max(0, sign * minor), 0);
  return money(Math.max(sideOf(1), sideOf(-1)), currency);
}

const proposalOf = (kind: Proposal['kind'], { batchId, book, lines }: Listed, more = {}): Proposal => ({
  id: batchId,
  kind,
  subjectId: batchId,
  amount: amountOf(lines),
  approve: 'ApproveBatch',
  reject: 'RejectBatch',
  data: { batchId, ...(book !== undefined && { book }), ...more },
});

/** The lines come last, since there may be thousands. */
const listed = ({ lines }: Listed) => ({
  [isOfDues(lines[0]!) ? 'total' : 'toReserve']: totalOfLines(lines),
  entries: lines.map(({ party, kind, amount, dueAt, document }) => ({ party, kind, amount, dueAt, document })),
});

export const batchProposals: ProposalsOf<BatchEvent> = {
  opened: {
    DuesProposed: (run) => proposalOf('DUES', run),
    OpeningListProposed: (list) => proposalOf('OPENING_LIST', list),
    BatchReversalProposed: ({ reversalId, partyId, ...batch }) => {
      const whose = partyId !== (batch.book ?? associationBook) && { partyId };
      return { ...proposalOf('BATCH_REVERSAL', batch, { reversalId, ...whose }), id: reversalId };
    },
  },
  changes: {
    DuesProposed: {
      // These are listed in the order in which people read them.
      leftOut: ['title', 'periodStartsAt', 'periodEndsAt', 'dueAt', 'datedAt', 'lines'],
      adds: (run) => {
        const { title, periodStartsAt, periodEndsAt, dueAt, datedAt } = run;
        return { title, periodStartsAt, periodEndsAt, dueAt, datedAt, ...listed(run) };
      },
    },
    OpeningListProposed: { leftOut: ['lines', 'ownerId'], adds: listed },
    BatchReversalProposed: { leftOut: ['lines', 'partyId'], adds: listed },
  },
  approved: { BatchApproved: 'batchId', BatchReversed: 'reversalId' },
  rejected: { BatchRejected: ({ batchId, reversalId = batchId }) => reversalId },
};
