// Computes the read model of batches from their events. A batch is a run of dues, a run of other charges, or the
// opening list of a book. A second person approves all its lines together.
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
  kindFields: Pick<BatchDocument, 'kind' | 'dues' | 'evidence'>,
): void {
  const { batchId: id, book: bookId = null, datedAt, lines } = event.data;
  const deciders = { proposedById: event.metadata.actor, decidedById: null, reason: null };
  const proposalFields = { status: 'PROPOSED', proposalId: proposalOn(id), since: event.sequence } as const;
  tables.batches.put(id, {
    id,
    bookId,
    datedAt,
    total: totalOfLines(lines),
    ...kindFields,
    ...deciders,
    ...proposalFields,
  });
  tables.lines.put(id, {
    lines: lines.map(({ party, dueAt = kindFields.dues?.dueAt ?? null, document = null, ...line }) => {
      return { ...line, partyId: party?.id ?? null, dueAt, document, isReversed: false };
    }),
  });
}

const updateBatch = (event: Recorded<BatchEvent>, { batches }: Tables, change: Change<BatchDocument>): void =>
  batches.update(event.data.batchId, change);

/** Returns the line marked as reversed. If it has a replacement, a second line with the corrected amount follows. */
function takeBack(line: BatchLineDocument, replacement: BatchLine | undefined, dueAt?: Instant): BatchLineDocument[] {
  const reversedLine = { ...line, isReversed: true };
  if (!replacement) return [reversedLine];
  return [reversedLine, { ...line, itemId: replacement.itemId, amount: replacement.amount, ...ifSet({ dueAt }) }];
}

/** Returns the terms of a run of dues with the corrected due date and amounts. The next run starts from these terms. */
function correctTerms(dues: NonNullable<BatchDocument['dues']>, reversal: DataOfType<BatchEvent, 'BatchReversed'>) {
  const { lines, replacements = [], dueAt = dues.dueAt } = reversal;
  // Each replacement has the same index as the line that it replaces.
  const correctAmount = (kind: BatchLine['kind'], amount: Money) => {
    const index = lines.findIndex((line) => line.kind === kind && line.amount.minor === amount.minor);
    return replacements[index]?.amount ?? amount;
  };
  const rates = dues.rates.map((rate) => ({ ...rate, amount: correctAmount('DUES', rate.amount) }));
  return {
    ...dues,
    dueAt,
    rates,
    ...(dues.joiningFee && { joiningFee: correctAmount('JOINING_FEE', dues.joiningFee) }),
  };
}

/** The fields of a batch for which no proposed reversal waits. */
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
    updateBatch(event, tables, { status: 'APPROVED', proposalId: null, decidedById: event.metadata.actor }),
  BatchRejected: (event, tables) => {
    const { reversalId, reason } = event.data;
    if (reversalId !== undefined) return updateBatch(event, tables, noReversal);
    const decidedById = event.metadata.actor;
    updateBatch(event, tables, { status: 'REJECTED', proposalId: null, decidedById, reason: sealedAt(reason, event) });
  },
  BatchReversalProposed: (event, tables) =>
    updateBatch(event, tables, {
      proposalId: proposalOn(event.data.reversalId),
      reasonToReverse: sealedAt(event.data.reason, event),
    }),
  BatchTitleEdited: (event, tables) =>
    updateBatch(event, tables, ({ dues }) => ({ dues: dues && { ...dues, title: event.data.title } })),
  BatchReversed: reverseLines,
};

/** Takes back some or all lines of a batch, adds the lines that correct them, and computes the total again. */
function reverseLines(event: RecordedOfType<BatchEvent, 'BatchReversed'>, tables: Tables): void {
  const { batchId, dueAt } = event.data;
  const reversedItemIds = new Set(event.data.lines.map(({ itemId }) => itemId));
  const linesBefore = tables.lines.getOrThrow(batchId).lines;
  const replacements = replacementsByItem(event.data);
  const lines = linesBefore.flatMap((line) => {
    if (!reversedItemIds.has(line.itemId)) return [line];
    return takeBack(line, replacements.get(line.itemId), dueAt);
  });
  tables.lines.put(batchId, { lines });

  const remainingLines = lines.filter(({ isReversed }) => !isReversed);
  const remainingMinor = sumBy(remainingLines, (line) => asDebit(line));
  updateBatch(event, tables, ({ total, dues, reasonToReverse }) => ({
    ...noReversal,
    dues: dues && correctTerms(dues, event.data),
    status: remainingLines.length === 0 ? 'REVERSED' : 'APPROVED',
    total: money(remainingMinor, total.currency),
    reason: reasonToReverse,
  }));
}

/** The read model of runs of dues and opening lists. What was paid for their lines is in that of the accounts. */
export const batches = defineProjection({
  name: 'batches',
  foldVersion: 1,
  categories: [batchCategory],
  tables,
  fold: (event: Recorded<BatchEvent>, tables) => applyFold(folds, event, tables),
});
