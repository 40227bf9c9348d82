// Checks runs of dues and opening lists against what was approved.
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

/** A member's dues for a period or, without one, its joining fee. */
interface Charge {
  readonly itemId: string;
  readonly period: DataOf<'DuesProposed'> | undefined;
}

/** Whether two charges of one kind are for the same time. Joining fees have no period, and always overlap. */
const overlap = ({ period: one }: Charge, { period: other }: Charge): boolean =>
  !one || !other || (one.periodStartsAt < other.periodEndsAt && other.periodStartsAt < one.periodEndsAt);

/**
 * An approval repeats what was proposed, each posting is its approved line, and no member is charged dues twice for a
 * period, or twice for joining. Batches that an export hides are not checked.
 */
export function postedAsApproved(): Invariant<BatchEvent | AccountEvent> {
  const proposed = new Map<string, DataOf<'DuesProposed' | 'ChargesProposed' | 'OpeningListProposed'>>();
  const approved = new Map<string, BatchLine>();
  const reversed = new Set<string>();
  const replacements = new Map<string, ReadonlyMap<string, BatchLine>>();
  const charges = new Map<string, readonly Charge[]>();
  const chargeKey = ({ stream }: RecordedEvent, { kind, party }: BatchLine): string => `${stream} ${kind} ${party?.id}`;

  function approvalFaults(event: RecordedEvent, { batchId, lines }: DataOf<'BatchApproved'>): string[] {
    const batch = proposed.get(batchId);
    for (const line of lines) approved.set(line.itemId, line);
    if (!batch) return [];
    if (canonicalJson(batch.lines) !== canonicalJson(lines)) return ['it approves other lines than were proposed'];
    return 'rates' in batch ? lines.flatMap((line) => chargeFaults(event, line, batch)) : [];
  }

  function reversalFaults(event: RecordedEvent, data: DataOf<'BatchReversed'>): string[] {
    const { batchId, reversalId, lines } = data;
    for (const { itemId } of lines) reversed.add(itemId);
    const right = replacementsByItem(data);
    if (right.size === 0) return [];
    for (const line of right.values()) approved.set(line.itemId, line);
    if (replacements.has(reversalId) && !isEqual(replacements.get(reversalId), right))
      return ['it approves another correction than was proposed'];
    const batch = proposed.get(batchId);
    return batch && 'rates' in batch ? [...right.values()].flatMap((line) => chargeFaults(event, line, batch)) : [];
  }

  function chargeFaults(event: RecordedEvent, line: BatchLine, run: DataOf<'DuesProposed'>): string[] {
    const charge = { itemId: line.itemId, period: line.kind === 'DUES' ? run : undefined };
    const earlier = charges.get(chargeKey(event, line)) ?? [];
    charges.set(chargeKey(event, line), [...earlier, charge]);
    return earlier.some((one) => !reversed.has(one.itemId) && overlap(one, charge))
      ? [`${line.party?.id} is charged twice`]
      : [];
  }

  function postingFaults({ itemId, kind, undoes, action, party, amount }: DataOf<'ItemPosted'>): string[] {
    const line = approved.get(itemId);
    if (line) {
      const isSame = amount.minor === asDebit(line) && (kind === 'TRANSFER' || party.id === line.party?.id);
      return isSame ? [] : [`${itemId} is not posted as it was approved`];
    }
    const isNewDebt = kind === 'OBLIGATION' && undoes === undefined && /^entry_[^_]+$/.test(itemId);
    return isNewDebt && action && !isJointAction(action) && proposed.has(action.id)
      ? [`${itemId} was not approved`]
      : [];
  }

  return (event) => {
    const { type, data } = event;
    if (type === 'DuesProposed' || type === 'ChargesProposed' || type === 'OpeningListProposed')
      proposed.set(data.batchId, data);
    if (type === 'BatchReversalProposed') replacements.set(data.reversalId, replacementsByItem(data));
    if (type === 'BatchReversed') return reversalFaults(event, data);
    if (type === 'BatchApproved') return approvalFaults(event, data);
    return type === 'ItemPosted' ? postingFaults(data) : [];
  };
}
