// A late entry was recorded after an auditor's period, but belongs to it. This file adds the events that led to late
// entries: their causes, the rest of their commands, their approvals and their papers.
// Each event has links and keys. A selected event brings in every event that has one of its links as a key. For
// example, `ItemPosted` links to its item's id, which is a key of the earlier `ItemEntered`.
import { compact } from 'es-toolkit';
import { getOrAdd, type RecordedEvent } from '@jointly/kernel';

export interface Candidate {
  readonly event: RecordedEvent;
  /** Whether its own dates put it into the period. Undefined if it has none. */
  readonly belongs: boolean | undefined;
  /** The proposals that it opens or decides. */
  readonly proposalIds: readonly string[];
}

const isOfAccount = ({ stream }: RecordedEvent): boolean => stream.startsWith('account-');

const inStream = ({ stream }: RecordedEvent, ids: readonly unknown[]): string[] =>
  compact(ids).map((id) => `${stream} ${id as string}`);

/** Lists the keys by which a selected event leads to others. */
function listLinks({ event, proposalIds }: Candidate): string[] {
  const { type, data, metadata } = event;
  const correction = type === 'ItemPosted' && data['undoes'] && `replaces ${data['undoes'] as string}`;
  const movedItem = type === 'ItemRedated' && `dates ${data['itemId'] as string}`;
  const ids = isOfAccount(event)
    ? [data['itemId'], correction, movedItem]
    : [metadata.commandId, data['bookingId'], ...proposalIds];
  return [metadata.causationId, ...inStream(event, ids)];
}

/**
 * Lists the keys by which an event is reached. One command can enter things of two years. So an event that is dated
 * outside the period is not reached through its command.
 */
function listKeys({ event, belongs, proposalIds }: Candidate): string[] {
  const { eventId, type, data, metadata } = event;
  if (type === 'ItemPosted' || type === 'ItemRedated') return inStream(event, [`dates ${data['itemId'] as string}`]);
  if (isOfAccount(event)) {
    const isEntryOrPaper = type === 'ItemEntered' || type === 'ItemRejected' || type.startsWith('PaymentEvidence');
    const correction = data['replaces'] && `replaces ${data['replaces'] as string}`;
    return isEntryOrPaper ? inStream(event, [data['itemId'], correction]) : [];
  }
  if (belongs === false) return [eventId];
  return [eventId, ...inStream(event, data['bookingId'] ? [data['bookingId']] : [metadata.commandId, ...proposalIds])];
}

/** Selects the candidates that belong to the period, and all that these lead to. */
export function selectWithLinked<Linked extends Candidate>(candidates: readonly Linked[]): Linked[] {
  const byKey = new Map<string, Linked[]>();
  for (const candidate of candidates)
    for (const key of listKeys(candidate)) getOrAdd(byKey, key, () => []).push(candidate);
  const selected = new Set(candidates.filter(({ belongs }) => belongs));
  // The loop also visits what it adds to the set.
  for (const candidate of selected) {
    for (const key of listLinks(candidate)) {
      for (const linked of byKey.get(key) ?? []) selected.add(linked);
      byKey.delete(key);
    }
  }
  return candidates.filter((candidate) => selected.has(candidate));
}
