import { partition, sum } from 'es-toolkit';
import { ifSet, money, subtractMoney, type DataOfType, type Money } from '@jointly/kernel';
import type { Proposal, ProposalsOf } from '../../framework/proposals';
import { associationBook } from '../../framework/streams';
import { editedRowsShown } from '../../parts/edited-rows';
import { categoryCodeField } from '../years/categories';
import type { BatchEvent, BatchLine, BatchPostings, DuesTerms } from './events';
import { findSimilarRuns, requireParty, type Batches } from './state';
import { asDebit, currencyOfLines, totalOfLines } from './totals';

// Describes batches to the second person who approves them. A batch is a run of dues, charges or credits, which has a
// title, or an opening list, which has none. A reversal withdraws lines of a batch or corrects them. It has a
// `replacement` if it corrects one line, and `replacements` if it corrects a whole run.

/** What a proposal shows of a batch. */
type Listed = Pick<BatchPostings, 'batchId' | 'book' | 'title' | 'lines'>;

/**
 * Calculates the amount that a proposal shows: the sum of the debits or of the credits, whichever is larger. For an
 * opening list, this is the total of its balance sheet.
 */
function balanceSheetTotal(lines: readonly BatchLine[]): Money {
  const [debits, credits] = partition(lines.map(asDebit), (minor) => minor > 0);
  return money(Math.max(sum(debits), Math.abs(sum(credits))), currencyOfLines(lines));
}

const batchProposal = (kind: Proposal['kind'], { batchId, book, lines }: Listed, approvalData = {}): Proposal => ({
  id: batchId,
  kind,
  subjectId: batchId,
  amount: balanceSheetTotal(lines),
  approve: 'ApproveBatch',
  reject: 'RejectBatch',
  data: { batchId, ...ifSet({ book }), ...approvalData },
});

/**
 * Describes the total and then the lines, of which there may be thousands. The total of an opening list goes to the
 * reserve, and is labelled so.
 */
function totalAndLines({ title, lines }: Listed) {
  const isOpeningList = !title;
  const totalLabel = isOpeningList ? 'toReserve' : 'total';
  return {
    [totalLabel]: totalOfLines(lines),
    entries: lines.map(({ party, kind, amount, dueAt, document, bankAccountName }) => ({
      party,
      kind,
      ...ifSet({ bankAccountName }),
      amount,
      dueAt,
      document,
    })),
  };
}

function describeCorrection(
  { lines: [wrong] }: Listed,
  { party, kind, amount, dueAt, document, bankAccountName }: BatchLine,
) {
  const changedBy = wrong && subtractMoney(amount, wrong.amount);
  return { party, kind, document, amount, changedBy, ...ifSet({ dueAt, bankAccountName }) };
}

function describeCorrectedRun(wrong: Listed, lines: BatchLine[]) {
  const difference = subtractMoney(totalOfLines(lines), totalOfLines(wrong.lines));
  // The title is hidden, and shown under the label `correctedRun` instead.
  return { title: undefined, correctedRun: wrong.title, difference, ...totalAndLines({ ...wrong, lines }) };
}

type Run = Listed & Pick<BatchPostings, 'datedAt'> & Omit<DuesTerms, 'rates'>;

const changesOfRun = {
  // These fields are left out and added again, so that they appear in the order in which people read them.
  leftOut: ['title', 'periodStartsAt', 'periodEndsAt', 'dueAt', 'datedAt', 'lines'] as const,
  adds: (run: Run) => {
    const { title, periodStartsAt, periodEndsAt, dueAt, datedAt } = run;
    return { title, periodStartsAt, periodEndsAt, dueAt, datedAt, ...totalAndLines(run) };
  },
  effects: (run: Run, state: Batches) => ({ similarRuns: findSimilarRuns(state, run) }),
};

/**
 * Builds the proposal for a run of charges or credits. The command that approves it names the members that the run
 * singles out, so that nobody who acts for them can approve.
 */
function chargesProposal(run: DataOfType<BatchEvent, 'ChargesProposed'>): Proposal {
  const isCredit = run.lines[0]?.kind === 'PAYABLE';
  const kind = isCredit ? 'CREDITS' : 'CHARGES';
  const memberIds = run.lines.map((line) => requireParty(line).id);
  if (memberIds.length === 1) return batchProposal(kind, run, { partyId: memberIds[0] });
  const favoursSomeMembers = isCredit && !run.isForAll;
  return batchProposal(kind, run, favoursSomeMembers ? { favouredIds: memberIds } : {});
}

/** Builds the proposal for a reversal. Its amount is that of the corrected lines, or else of the withdrawn lines. */
function reversalProposal(reversal: DataOfType<BatchEvent, 'BatchReversalProposed'>): Proposal {
  const { reversalId, partyId, favouredIds, replacement, replacements, ...batch } = reversal;
  const isAboutWholeBook = partyId === (batch.book ?? associationBook);
  const singledOutFields = isAboutWholeBook ? ifSet({ favouredIds }) : { partyId };
  const lines = replacement ? [replacement] : (replacements ?? batch.lines);
  return {
    ...batchProposal('BATCH_REVERSAL', { ...batch, lines }, { reversalId, ...singledOutFields }),
    id: reversalId,
  };
}

/**
 * What a second person decides on in a book's batches. `opened` gives the proposal that an event opens. `changes` says
 * what the approver sees: the event's fields without those in `leftOut`, with those of `adds`, and the values `before`.
 */
export const batchProposals: ProposalsOf<BatchEvent, Batches> = {
  opened: {
    DuesProposed: (run) => batchProposal('DUES', run),
    ChargesProposed: chargesProposal,
    OpeningListProposed: (list) => batchProposal('OPENING_LIST', list),
    BatchReversalProposed: reversalProposal,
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
