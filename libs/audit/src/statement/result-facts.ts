import { duesKind, translateToResultFacts } from '@jointly/domain';
import { parseStreamId, type RecordedEvent, type ResultFact } from '@jointly/kernel';
import type { ParsedEntry } from '../entry';
import { History } from '../history';
import type { Counted } from '../period/facts';
import { carriedCategories, openedStates, type Opening } from '../period/opening';

export type EventResults = Omit<Counted, 'facts'>;

/** Derives what each shown event means for savings, in a whole log or in the export of a period. */
export class ResultFactReader {
  /** The number of late events whose facts were taken from the server, since hidden events came before them. */
  givenEventCount = 0;
  private readonly history = new History();
  private readonly lateFacts: ReadonlyMap<number, readonly ResultFact[]>;
  /** An account's opening state has only the items that the period's own events need. */
  private readonly shortenedAccounts: ReadonlySet<string>;

  constructor(opening?: Opening) {
    const states = opening ? openedStates(opening) : [];
    this.history.carryOver(states);
    this.lateFacts = new Map(opening?.lateEvents?.map(({ sequence, facts }) => [sequence, facts]));
    this.shortenedAccounts = new Set(states.map(({ stream }) => stream).filter((id) => id.startsWith('account-')));
  }

  /** @throws if the event is impossible after those before it */
  take(entry: Required<ParsedEntry>): EventResults {
    const event = this.history.upcast(entry.event);
    const { category } = parseStreamId(event.stream);
    if (category === 'dispute') return translate({}, event, {});
    if (!carriedCategories.has(category)) return { event, results: [] };
    const { sequence } = entry;
    if (this.lateFacts.has(sequence) && this.shortenedAccounts.has(event.stream)) this.history.hide(event.stream);
    if (this.history.admit(entry)) {
      const { before, after } = this.history.add(event);
      return translate(before, event, after);
    }
    const results = this.lateFacts.get(sequence) ?? [];
    if (results.length > 0) this.givenEventCount++;
    return { event, results };
  }
}

function translate(before: unknown, event: RecordedEvent, after: unknown): EventResults {
  const results = translateToResultFacts(before, event, after).filter(({ action }) => action.kind !== duesKind);
  return { event, before, after, results };
}
