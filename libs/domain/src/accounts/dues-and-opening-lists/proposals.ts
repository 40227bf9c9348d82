import { partition, sum } from 'es-toolkit';
import { ifSet, money, subtractMoney, type Money } from '@jointly/kernel';
import type { Proposal, ProposalsOf } from '../../framework/proposals';
import { associationBook } from '../../framework/streams';
import { editedRowsShown } from '../../parts/edited-rows';
import { categoryCodeField } from '../years/categories';
import type { BatchEvent, BatchLine, BatchPostings, DuesTerms } from './events';
import { findSimilarRuns, type Batches } from './state';
import { asDebit, totalOfLines } from './totals';

type Listed = Pick<BatchPostings, 'batchId' | 'book' | 'title' | 'lines'>;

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
const totalAndLines = ({ title, lines }: Listed) => ({
  [title ? 'total' : 'toReserve']: totalOfLines(lines),
  entries: lines.map(({ party, kind, amount, dueAt, document }) => ({ party, kind, amount, dueAt, document })),
});

function describeCorrection({ lines: [wrong] }: Listed, { party, kind, amount, dueAt, document }: BatchLine) {
  const changedBy = wrong && subtractMoney(amount, wrong.amount);
  return { party, kind, document, amount, changedBy, ...ifSet({ dueAt }) };
}

function describeCorrectedRun(wrong: Listed, lines: BatchLine[]) {
  const difference = subtractMoney(totalOfLines(lines), totalOfLines(wrong.lines));
  return { title: undefined, correctedRun: wrong.title, difference, ...totalAndLines({ ...wrong, lines }) };
}

type Run = Listed & Pick<BatchPostings, 'datedAt'> & Omit<DuesTerms, 'rates'>;

const changesOfRun = {
  // These are listed in the order in which people read them.
  leftOut: ['title', 'periodStartsAt', 'periodEndsAt', 'dueAt', 'datedAt', 'lines'] as const,
  adds: (run: Run) => {
    const { title, periodStartsAt, periodEndsAt, dueAt, datedAt } = run;
    return { title, periodStartsAt, periodEndsAt, dueAt, datedAt, ...totalAndLines(run) };
  },
  effects: (run: Run, state: Batches) => ({ similarRuns: findSimilarRuns(state, run) }),
};

export const batchProposals: ProposalsOf<BatchEvent, Batches> = {
  opened: {
    DuesProposed: (run) => batchProposal('DUES', run),
    ChargesProposed: (run) => {
      const [{ kind, party }, another] = run.lines as [BatchLine, BatchLine?];
      const isCredit = kind === 'PAYABLE';
      const several = isCredit && !run.isForAll ? { favouredIds: run.lines.map((line) => line.party!.id) } : {};
      return batchProposal(isCredit ? 'CREDITS' : 'CHARGES', run, another ? several : { partyId: party!.id });
    },
    OpeningListProposed: (list) => batchProposal('OPENING_LIST', list),
    BatchReversalProposed: ({ reversalId, partyId, favouredIds, replacement, replacements, ...batch }) => {
      const whose = partyId === (batch.book ?? associationBook) ? ifSet({ favouredIds }) : { partyId };
      const listed = { ...batch, lines: replacement ? [replacement] : (replacements ?? batch.lines) };
      return { ...batchProposal('BATCH_REVERSAL', listed, { reversalId, ...whose }), id: reversalId };
    },
  },
  changes: {
    DuesProposed: changesOfRun,
    ChargesProposed: {
      ...changesOfRun,
      leftOut: [...changesOfRun.leftOut, 'account', 'isRepeated', 'isForAll'],
      adds: (run) => ({ ...(!run.categoryName && categoryCodeField(run.account)), ...changesOfRun.adds(run) }),
    },
    OpeningListProposed: {
      leftOut: ['lines', 'ownerId', 'editedRows'],
      adds: (list) => ({ editedRows: editedRowsShown(list.editedRows), ...totalAndLines(list) }),
    },
    BatchReversalProposed: {
      leftOut: ['lines', 'partyId', 'favouredIds', 'account', 'replacement', 'replacements'],
      adds: ({ replacement, replacements, ...batch }) => {
        if (replacements) return describeCorrectedRun(batch, replacements);
        return replacement ? describeCorrection(batch, replacement) : totalAndLines(batch);
      },
      before: ({ replacement, replacements, ...batch }, { batches }) => {
        if (replacements) return { dueAt: batches.get(batch.batchId)?.postings.dueAt, ...totalAndLines(batch) };
        return replacement ? { amount: batch.lines[0]?.amount } : {};
      },
    },
  },
  approved: { BatchApproved: 'batchId', BatchReversed: 'reversalId' },
  rejected: { BatchRejected: ({ batchId, reversalId = batchId }) => reversalId },
};
