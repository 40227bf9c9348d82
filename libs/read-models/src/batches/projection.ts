// Computes the read model of dues and opening lists from their events.
import {
  asDebit,
  batchCategory,
  replacementsByItem,
  totalOfLines,
  type BatchEvent,
  type BatchLine,
} from '@jointly/domain';
import { ifSet, money, sealedAt, type DataOfType, type Instant, type Money } from '@jointly/kernel';
import {
  defineProjection,
  documents,
  type Recorded,
  type RecordedOfType,
  type Writers,
  type Change,
} from '@jointly/projections';
import { omit, pick, sumBy } from 'es-toolkit';
import { listed, applyFold, withSealPlaces, type FoldsInto } from '../documents';
import { proposalOn } from '../proposals';
import type { BatchDocument, BatchLineDocument } from './documents';

const tables = {
  batches: listed<BatchDocument, 'book' | 'kind'>({ book: 'bookId', kind: 'kind' }, [['book', 'kind']]),
  /** The lines of each batch are apart from it, so that a list of batches stays small. */
  lines: documents<{ readonly lines: readonly BatchLineDocument[] }>(),
};
type Tables = Writers<typeof tables>;

function addBatch(
  event: RecordedOfType<BatchEvent, 'DuesProposed' | 'ChargesProposed' | 'OpeningListProposed'>,
  tables: Tables,
  ofKind: Pick<BatchDocument, 'kind' | 'dues' | 'evidence'>,
): void {
  const { batchId: id, book: bookId = null, datedAt, lines } = event.data;
  const people = { proposedById: event.metadata.actor, decidedById: null, reason: null };
  const waiting = { status: 'PROPOSED', proposalId: proposalOn(id), since: event.sequence } as const;
  tables.batches.put(id, {
    id,
    bookId,
    datedAt,
    total: totalOfLines(lines),
    ...ofKind,
    ...people,
    ...waiting,
  });
  tables.lines.put(id, {
    lines: lines.map(({ party, dueAt = ofKind.dues?.dueAt ?? null, document = null, ...line }) => {
      return { ...line, partyId: party?.id ?? null, dueAt, document, isReversed: false };
    }),
  });
}

const update = (event: Recorded<BatchEvent>, { batches }: Tables, change: Change<BatchDocument>): void =>
  batches.update(event.data.batchId, change);

/** The line as taken back, followed by the one that corrects it. */
function takeBack(line: BatchLineDocument, replacement: BatchLine | undefined, dueAt?: Instant): BatchLineDocument[] {
  const reversed = { ...line, isReversed: true };
  if (!replacement) return [reversed];
  return [reversed, { ...line, itemId: replacement.itemId, amount: replacement.amount, ...ifSet({ dueAt }) }];
}

/** The terms of a run after its due date or its amounts were corrected. The next run begins with these amounts. */
function correctTerms(dues: NonNullable<BatchDocument['dues']>, reversed: DataOfType<BatchEvent, 'BatchReversed'>) {
  const { lines, replacements = [], dueAt = dues.dueAt } = reversed;
  const corrected = (kind: BatchLine['kind'], amount: Money) =>
    replacements[lines.findIndex((line) => line.kind === kind && line.amount.minor === amount.minor)]?.amount ?? amount;
  const rates = dues.rates.map((rate) => ({ ...rate, amount: corrected('DUES', rate.amount) }));
  return { ...dues, dueAt, rates, ...(dues.joiningFee && { joiningFee: corrected('JOINING_FEE', dues.joiningFee) }) };
}

/** No proposal to reverse the batch waits any longer. */
const noReversal = { proposalId: null, reasonToReverse: undefined };

const folds: FoldsInto<Tables, BatchEvent> = {
  DuesProposed: (event, tables) => {
    const dues = omit(event.data, ['batchId', 'book', 'datedAt', 'lines']);
    addBatch(event, tables, { kind: 'DUES', dues, evidence: null });
  },
  ChargesProposed: (event, tables) => {
    const terms = pick(event.data, ['title', 'periodStartsAt', 'periodEndsAt', 'dueAt']);
    addBatch(event, tables, { kind: 'CHARGES', dues: { ...terms, rates: [] }, evidence: null });
  },
  OpeningListProposed: (event, tables) =>
    addBatch(event, tables, {
      kind: 'OPENING_LIST',
      dues: null,
      evidence: withSealPlaces(event.data.evidence ?? null, event),
    }),
  BatchApproved: (event, tables) =>
    update(event, tables, { status: 'APPROVED', proposalId: null, decidedById: event.metadata.actor }),
  BatchRejected: (event, tables) => {
    const { reversalId, reason } = event.data;
    if (reversalId !== undefined) return update(event, tables, noReversal);
    const decidedById = event.metadata.actor;
    update(event, tables, { status: 'REJECTED', proposalId: null, decidedById, reason: sealedAt(reason, event) });
  },
  BatchReversalProposed: (event, tables) =>
    update(event, tables, {
      proposalId: proposalOn(event.data.reversalId),
      reasonToReverse: sealedAt(event.data.reason, event),
    }),
  BatchTitleEdited: (event, tables) =>
    update(event, tables, ({ dues }) => ({ dues: dues && { ...dues, title: event.data.title } })),
  BatchReversed: (event, tables) => {
    const reversed = new Set(event.data.lines.map(({ itemId }) => itemId));
    const before = tables.lines.getOrThrow(event.data.batchId).lines;
    const right = replacementsByItem(event.data);
    const { dueAt } = event.data;
    const lines = before.flatMap((line) =>
      reversed.has(line.itemId) ? takeBack(line, right.get(line.itemId), dueAt) : line,
    );
    tables.lines.put(event.data.batchId, { lines });
    update(event, tables, ({ total, dues, reasonToReverse }) => ({
      ...noReversal,
      dues: dues && correctTerms(dues, event.data),
      status: lines.every(({ isReversed }) => isReversed) ? 'REVERSED' : 'APPROVED',
      total: money(
        sumBy(lines, (line) => (line.isReversed ? 0 : asDebit(line))),
        total.currency,
      ),
      reason: reasonToReverse!,
    }));
  },
};

/** The read model of runs of dues and opening lists. What was paid for their lines is in that of the accounts. */
export const batches = defineProjection({
  name: 'batches',
  foldVersion: 1,
  categories: [batchCategory],
  tables,
  fold: (event: Recorded<BatchEvent>, tables) => applyFold(folds, event, tables),
});
