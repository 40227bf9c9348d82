import { partition, sum } from 'es-toolkit';
import { ifSet, money, type Money } from '@jointly/kernel';
import type { Proposal, ProposalsOf } from '../../framework/proposals';
import { associationBook } from '../../framework/streams';
import { editedRowsShown } from '../../lists/edited-rows';
import type { BatchEvent, BatchLine, BatchPostings } from './events';
import { asDebit, isOfDues, totalOfLines } from './totals';

type Listed = Pick<BatchPostings, 'batchId' | 'book' | 'lines'>;

/** The amount of an opening list is all that the book has and is owed, which is the total of its balance sheet. */
function balanceSheetTotal(lines: readonly BatchLine[]): Money {
  const [debits, credits] = partition(lines.map(asDebit), (minor) => minor > 0);
  return money(Math.max(sum(debits), Math.abs(sum(credits))), lines[0]!.amount.currency);
}

const batchProposal = (kind: Proposal['kind'], { batchId, book, lines }: Listed, more = {}): Proposal => ({
  id: batchId,
  kind,
  subjectId: batchId,
  amount: balanceSheetTotal(lines),
  approve: 'ApproveBatch',
  reject: 'RejectBatch',
  data: { batchId, ...ifSet({ book }), ...more },
});

/** The lines come last, since there may be thousands. */
const totalAndLines = ({ lines }: Listed) => ({
  [isOfDues(lines[0]!) ? 'total' : 'toReserve']: totalOfLines(lines),
  entries: lines.map(({ party, kind, amount, dueAt, document }) => ({ party, kind, amount, dueAt, document })),
});

export const batchProposals: ProposalsOf<BatchEvent> = {
  opened: {
    DuesProposed: (run) => batchProposal('DUES', run),
    OpeningListProposed: (list) => batchProposal('OPENING_LIST', list),
    BatchReversalProposed: ({ reversalId, partyId, ...batch }) => {
      const whose = partyId !== (batch.book ?? associationBook) && { partyId };
      return { ...batchProposal('BATCH_REVERSAL', batch, { reversalId, ...whose }), id: reversalId };
    },
  },
  changes: {
    DuesProposed: {
      // These are listed in the order in which people read them.
      leftOut: ['title', 'periodStartsAt', 'periodEndsAt', 'dueAt', 'datedAt', 'lines'],
      adds: (run) => {
        const { title, periodStartsAt, periodEndsAt, dueAt, datedAt } = run;
        return { title, periodStartsAt, periodEndsAt, dueAt, datedAt, ...totalAndLines(run) };
      },
    },
    OpeningListProposed: {
      leftOut: ['lines', 'ownerId', 'editedRows'],
      adds: (list) => ({ editedRows: editedRowsShown(list.editedRows), ...totalAndLines(list) }),
    },
    BatchReversalProposed: { leftOut: ['lines', 'partyId'], adds: totalAndLines },
  },
  approved: { BatchApproved: 'batchId', BatchReversed: 'reversalId' },
  rejected: { BatchRejected: ({ batchId, reversalId = batchId }) => reversalId },
};
