import { entersResults, type AccountEvent, type OpenAccount } from '@jointly/domain';
import { addTo, instant, latest, type RecordedEvent, type ResultFact } from '@jointly/kernel';
import type { Counted } from './facts';
import { postedLines } from './opening';

/** What some events add to the figures of a period. It is kept without the events and states, which are far larger. */
export class Effects {
  lastRecordedAt = instant(0);
  /** The sums of the posted lines, by their accounts. */
  readonly posted = new Map<string, number>();
  readonly facts: Counted['facts'][number][] = [];
  readonly results: ResultFact[] = [];
  readonly contradictions: { readonly sequence: number; readonly stream: string; readonly why: string }[] = [];

  add(sequence: number, countedEvent: Counted): void {
    const { event, facts, results } = countedEvent;
    this.lastRecordedAt = latest(this.lastRecordedAt, event.recordedAt);
    for (const { account, minor } of postedLines(event)) addTo(this.posted, account, minor);
    this.facts.push(...facts);
    this.results.push(...results);
    const why = findMisstatedBill(countedEvent);
    if (why) this.contradictions.push({ sequence, stream: event.stream, why });
  }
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
