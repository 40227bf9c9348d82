import { entersResults, type AccountEvent, type EntryLine, type OpenAccount } from '@jointly/domain';
import type { Instant, RecordedEvent } from '@jointly/kernel';
import type { Counted } from './facts';
import { postedLines } from './opening';

/** What an event adds to the figures of a period. It is kept without the event and its states, which are far larger. */
export interface Effects extends Pick<Counted, 'facts' | 'results'> {
  readonly recordedAt: Instant;
  readonly lines: readonly EntryLine[];
  readonly contradiction: { readonly sequence: number; readonly stream: string; readonly why: string } | undefined;
}

export function extractEffects(sequence: number, countedEvent: Counted): Effects {
  const { event, facts, results } = countedEvent;
  const why = findMisstatedBill(countedEvent);
  const contradiction = why === undefined ? undefined : { sequence, stream: event.stream, why };
  return { recordedAt: event.recordedAt, lines: postedLines(event), facts, results, contradiction };
}

/**
 * Describes a bill of which the replay leaves another amount open than the event states. A posting lists the open amount
 * of each affected bill in `standing`. So a wrong amount in the opening values is found when that bill is paid.
 */
export function findMisstatedBill({ event, after }: Counted): string | undefined {
  const { type, data } = event as RecordedEvent<AccountEvent>;
  if (type !== 'ItemPosted') return undefined;
  for (const { itemId, action, open } of data.standing) {
    const item = (after as OpenAccount).items.get(itemId);
    if (!item || item.open === open) continue;
    const countsForResults = entersResults(action ? { ...item, action } : item);
    if (countsForResults) return `it leaves ${open} minor units of ${itemId} open, and they leave ${item.open}`;
  }
  return undefined;
}
