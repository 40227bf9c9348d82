// The batches of one book. A batch is a list of lines that a second person approves as a whole: a run of dues, charges
// or credits, or an opening list. All batches share a stream, so that two runs can't charge the same dues twice.
import { Map } from 'immutable';
import {
  ifSet,
  orThrow,
  streamId,
  type AssociationId,
  type Instant,
  type PersonId,
  type RecordedEventOfType,
  type StreamId,
} from '@jointly/kernel';
import { evolveByType } from '../../framework/fold-table';
import { getOrThrow } from '../../framework/get-or-throw';
import { associationBook } from '../../framework/streams';
import type { Party } from '../events';
import type { BatchEvent, BatchLine, BatchPostings, DuesTerms } from './events';
import { replacementsByItem } from './replacements';

export const batchCategory = 'batch';

export const batchStream = (association: AssociationId, book = associationBook): StreamId =>
  streamId(batchCategory, association, book);

export type Period = Pick<DuesTerms, 'periodStartsAt' | 'periodEndsAt'>;

export interface Batch {
  readonly isApproved: boolean;
  readonly proposedBy: PersonId;
  /** Its lines are those that count or wait: none after a rejection, and none that were taken back. */
  readonly postings: BatchPostings;
  /** The period that a run is for. An opening list has none. */
  readonly period?: Period;
  /** Set for a run of charges or credits that leaves out some members. */
  readonly isForSome?: true;
  /** Set for a run of dues whose members get invoices. */
  readonly isInvoiced?: true;
  /** The reversal that waits for a second person. */
  readonly reversal?: Reversal | undefined;
}

interface Reversal {
  readonly reversalId: string;
  readonly proposedBy: PersonId;
  readonly partyId: string;
  readonly lines: BatchLine[];
  readonly replacement?: BatchLine | undefined;
  /** For a correction of the run: its right lines, and their due date. */
  readonly corrected?: { readonly replacements: BatchLine[]; readonly dueAt?: Instant } | undefined;
}

export interface Batches {
  readonly status: 'OPEN';
  readonly batches: Map<string, Batch>;
}

export const noBatches: Batches = { status: 'OPEN', batches: Map() };

type Proposed = RecordedEventOfType<BatchEvent, 'DuesProposed' | 'ChargesProposed' | 'OpeningListProposed'>;

function withProposedBatch(state: Batches, { data, metadata }: Proposed): Batches {
  const { batchId, book, datedAt, lines } = data;
  const postings = { batchId, ...ifSet({ book }), datedAt, lines };
  const runFields = 'title' in data && {
    postings: {
      ...postings,
      title: data.title,
      dueAt: data.dueAt,
      ...('account' in data && { account: data.account }),
    },
    period: { periodStartsAt: data.periodStartsAt, periodEndsAt: data.periodEndsAt },
    ...('isInvoiced' in data && data.isInvoiced && { isInvoiced: true as const }),
  };
  const selectionField = 'isForAll' in data && data.isForAll === false && { isForSome: true as const };
  const batch = { isApproved: false, proposedBy: metadata.actor, postings, ...runFields, ...selectionField };
  return { ...state, batches: state.batches.set(batchId, batch) };
}

function withChangedBatch(state: Batches, id: string, change: (batch: Batch) => Partial<Batch>): Batches {
  const batch = getOrThrow(state.batches, id);
  return { ...state, batches: state.batches.set(id, { ...batch, ...change(batch) }) };
}

export const evolveBatches = evolveByType<Batches, BatchEvent>({
  DuesProposed: withProposedBatch,
  ChargesProposed: withProposedBatch,
  OpeningListProposed: withProposedBatch,
  BatchApproved: (state, { data }) => withChangedBatch(state, data.batchId, () => ({ isApproved: true })),
  BatchRejected: (state, { data: { batchId, reversalId } }) =>
    withChangedBatch(state, batchId, ({ postings }) => {
      const rejectsBatchItself = reversalId === undefined;
      return rejectsBatchItself ? { postings: { ...postings, lines: [] } } : { reversal: undefined };
    }),
  BatchReversalProposed: (state, { data, metadata }) => {
    const { batchId, reversalId, partyId, lines, replacement, replacements, dueAt } = data;
    const corrected = replacements && { replacements, ...ifSet({ dueAt }) };
    return withChangedBatch(state, batchId, () => ({
      reversal: { reversalId, proposedBy: metadata.actor, partyId, lines, replacement, corrected },
    }));
  },
  BatchTitleEdited: (state, { data: { batchId, title } }) =>
    withChangedBatch(state, batchId, ({ postings }) => ({ postings: { ...postings, title } })),
  BatchReversed: (state, { data }) => {
    const reversedIds = new Set(data.lines.map(({ itemId }) => itemId));
    const rightLines = replacementsByItem(data);
    // A reversed line gives way to its right line, or is dropped if it has none.
    const afterReversal = (line: BatchLine) => {
      if (!reversedIds.has(line.itemId)) return line;
      return rightLines.get(line.itemId) ?? [];
    };
    return withChangedBatch(state, data.batchId, ({ postings }) => ({
      reversal: undefined,
      postings: {
        ...postings,
        ...ifSet({ dueAt: data.dueAt }),
        lines: postings.lines.flatMap(afterReversal),
      },
    }));
  },
});

/** The lines that count or wait for approval, of the batches that pass the test. */
export const listLines = ({ batches }: Batches, isCounted: (batch: Batch) => boolean = () => true): BatchLine[] =>
  [...batches.values()].filter(isCounted).flatMap(({ postings }) => postings.lines);

/** Every line has a party, except an opening list's lines of money, capital and loans. */
export const requireParty = ({ party }: BatchLine): Party => orThrow(party, 'the party of a batch’s line');

/** Whether a batch is for any part of this period. */
const overlaps = ({ period }: Batch, { periodStartsAt, periodEndsAt }: Period): boolean =>
  period !== undefined && period.periodStartsAt < periodEndsAt && periodStartsAt < period.periodEndsAt;

/** The members that are charged dues for any part of a period, and those that were ever charged the joining fee. */
export function findChargedMembers(state: Batches, period: Period) {
  const membersWith = (kind: BatchLine['kind'], lines: readonly BatchLine[]) =>
    new Set(lines.filter((line) => line.kind === kind).map((line) => requireParty(line).id));
  const linesInPeriod = listLines(state, (batch) => overlaps(batch, period));
  return {
    DUES: membersWith('DUES', linesInPeriod),
    JOINING_FEE: membersWith('JOINING_FEE', listLines(state)),
  };
}

/** Two lines are similar if both charge the same member, or both credit it. */
const similarityKey = (line: BatchLine): string => `${requireParty(line).id} ${line.kind === 'PAYABLE'}`;

/** Finds the titles of other runs for the same period that have a line which is similar to one of this run. */
export function findSimilarRuns(
  { batches }: Batches,
  run: Period & Pick<BatchPostings, 'batchId' | 'lines'>,
): string[] {
  const keys = new Set(run.lines.map(similarityKey));
  // `batches` is a map of Immutable.js, so `delete` and `filter` return new maps.
  const otherBatches = batches.delete(run.batchId);
  const runsInPeriod = otherBatches.filter((batch) => overlaps(batch, run));
  return [...runsInPeriod.values()]
    .filter(({ postings }) => postings.lines.some((line) => keys.has(similarityKey(line))))
    .map(({ postings }) => orThrow(postings.title, 'the title of a run'));
}
