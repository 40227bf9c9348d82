// Checks batches against what was approved. A batch is a list of lines that one person proposes and another approves,
// such as a run of dues or an opening list. Each approved line is then posted to an account.
import { isEqual } from 'es-toolkit';
import { canonicalJson, type DataOfType, type RecordedEvent } from '@jointly/kernel';
import {
  asDebit,
  isJointAction,
  replacementsByItem,
  type AccountEvent,
  type BatchEvent,
  type BatchLine,
} from '@jointly/domain';
import type { Invariant } from './check';

type DataOf<Type extends (BatchEvent | AccountEvent)['type']> = DataOfType<BatchEvent | AccountEvent, Type>;

type ProposedBatch = DataOf<'DuesProposed' | 'ChargesProposed' | 'OpeningListProposed'>;

/** Whether the batch charges dues. No other batch has rates. */
const isDuesRun = (batch: ProposedBatch): batch is DataOf<'DuesProposed'> => 'rates' in batch;

/** A member's dues for a period or, without one, its joining fee. */
interface Charge {
  readonly itemId: string;
  readonly period: DataOf<'DuesProposed'> | undefined;
}

/** Whether two charges of one kind are for the same time. Joining fees have no period, and always overlap. */
function overlap({ period: first }: Charge, { period: second }: Charge): boolean {
  if (!first || !second) return true;
  return first.periodStartsAt < second.periodEndsAt && second.periodStartsAt < first.periodEndsAt;
}

/** Matches the id of an item that a person entered. An item that is derived from it has a further "_…" in its id. */
const plainEntryId = /^entry_[^_]+$/;

/**
 * Checks three rules. Batches that an export hides are not checked.
 * - An approval has the same lines as its proposal.
 * - Each posting has the amount and the party of its approved line.
 * - No member is charged twice for the dues of a period, or twice for joining.
 */
export function postedAsApproved(): Invariant<BatchEvent | AccountEvent> {
  const proposedBatches = new Map<string, ProposedBatch>();
  const approvedLines = new Map<string, BatchLine>();
  const reversedItemIds = new Set<string>();
  const proposedReplacements = new Map<string, ReadonlyMap<string, BatchLine>>();
  /** The charges so far, by `chargeKey`. Each member has one key for its dues and one for its joining fee. */
  const charges = new Map<string, readonly Charge[]>();
  const chargeKey = ({ stream }: RecordedEvent, { kind, party }: BatchLine): string => `${stream} ${kind} ${party?.id}`;

  function approvalFaults(event: RecordedEvent, { batchId, lines }: DataOf<'BatchApproved'>): string[] {
    const batch = proposedBatches.get(batchId);
    for (const line of lines) approvedLines.set(line.itemId, line);
    if (!batch) return [];
    if (canonicalJson(batch.lines) !== canonicalJson(lines)) return ['it approves other lines than were proposed'];
    return isDuesRun(batch) ? lines.flatMap((line) => recordCharge(event, line, batch)) : [];
  }

  /** A reversal takes lines of a batch back, and may replace them with corrected lines. Those are checked here. */
  function reversalFaults(event: RecordedEvent, data: DataOf<'BatchReversed'>): string[] {
    const { batchId, reversalId, lines } = data;
    for (const { itemId } of lines) reversedItemIds.add(itemId);
    const replacementLines = replacementsByItem(data);
    if (replacementLines.size === 0) return [];
    for (const line of replacementLines.values()) approvedLines.set(line.itemId, line);
    const proposedLines = proposedReplacements.get(reversalId);
    const differsFromProposal = proposedLines !== undefined && !isEqual(proposedLines, replacementLines);
    if (differsFromProposal) return ['it approves another correction than was proposed'];
    const batch = proposedBatches.get(batchId);
    if (!batch || !isDuesRun(batch)) return [];
    return [...replacementLines.values()].flatMap((line) => recordCharge(event, line, batch));
  }

  /** Remembers a charge, and reports if the member was charged for the same time before. */
  function recordCharge(event: RecordedEvent, line: BatchLine, run: DataOf<'DuesProposed'>): string[] {
    const charge = { itemId: line.itemId, period: line.kind === 'DUES' ? run : undefined };
    const earlierCharges = charges.get(chargeKey(event, line)) ?? [];
    charges.set(chargeKey(event, line), [...earlierCharges, charge]);
    const isChargedTwice = earlierCharges.some(
      (previous) => !reversedItemIds.has(previous.itemId) && overlap(previous, charge),
    );
    return isChargedTwice ? [`${line.party?.id} is charged twice`] : [];
  }

  function postingFaults({ itemId, kind, undoes, action, party, amount }: DataOf<'ItemPosted'>): string[] {
    const line = approvedLines.get(itemId);
    if (line) {
      const hasApprovedAmount = amount.minor === asDebit(line);
      if (!hasApprovedAmount) return [`${itemId} is not posted as it was approved`];
      // The party of a transfer is not compared.
      const hasApprovedParty = kind === 'TRANSFER' || party.id === line.party?.id;
      return hasApprovedParty ? [] : [`${itemId} is not posted as it was approved`];
    }
    const isNewDebt = kind === 'OBLIGATION' && undoes === undefined && plainEntryId.test(itemId);
    const isFromBatch = action && !isJointAction(action) && proposedBatches.has(action.id);
    return isNewDebt && isFromBatch ? [`${itemId} was not approved`] : [];
  }

  return (event) => {
    const { type, data } = event;
    if (type === 'DuesProposed' || type === 'ChargesProposed' || type === 'OpeningListProposed')
      proposedBatches.set(data.batchId, data);
    if (type === 'BatchReversalProposed') proposedReplacements.set(data.reversalId, replacementsByItem(data));
    if (type === 'BatchReversed') return reversalFaults(event, data);
    if (type === 'BatchApproved') return approvalFaults(event, data);
    return type === 'ItemPosted' ? postingFaults(data) : [];
  };
}
