// Computes the figures of a period by the formulas of the server. It starts from the opening values, which an export
// has in place of the earlier events, and adds the period's events one by one.
import { entersResults, type AccountEvent, type OpenAccount } from '@jointly/domain';
import { FoldInParts, folds, resultLines } from '@jointly/indicators';
import { addTo, instant, latest, type Instant, type RecordedEvent, type ResultFact } from '@jointly/kernel';
import type { Entry } from '../entry';
import { History } from '../history';
import { countEvent, type Counted } from './facts';
import { balanceKeys, periodFigures, type PeriodFigures } from './figures';
import { openedStates, postedLines, type Opening } from './opening';

export class PeriodReplay {
  private readonly history = new History();
  private readonly balances: Map<string, number>;
  private readonly results: ResultFact[];
  private readonly obligations;
  private readonly memberships = new FoldInParts(folds.memberships);
  /** The latest time at which an event was recorded so far. */
  now = instant(0);

  constructor(readonly opening: Opening) {
    this.history.carryOver(openedStates(opening));
    this.balances = new Map(Object.entries(opening.balances));
    this.results = [...opening.facts];
    this.obligations = new FoldInParts(folds.reliability, new Map(Object.entries(opening.obligations)));
  }

  /** Adds an event, and returns what it means for the figures. @throws if the event contradicts the opening values */
  take(entry: Required<Entry>): Counted {
    this.now = latest(this.now, entry.place.recordedAt);
    const currentEvent = this.history.upcast(entry.event);
    for (const { account, minor } of postedLines(currentEvent))
      for (const key of balanceKeys(account)) addTo(this.balances, key, minor);
    const countedEvent = countEvent(entry, this.history, this.opening.timeZone);
    this.results.push(...countedEvent.results);
    for (const fact of countedEvent.facts) {
      if ('obligation' in fact) this.obligations.take(fact);
      else this.memberships.take(fact);
    }
    requireRecordedBills(countedEvent);
    return countedEvent;
  }

  /** @param asOf the time at which commitments are judged */
  figures(asOf: Instant): PeriodFigures {
    // If the export ends early, `asOf` is before the server's moment. The opening's later results then don't count yet.
    const isServersMoment = asOf === this.opening.asOf;
    const openingLines = this.opening.lines.filter(({ at }) => isServersMoment || at <= asOf);
    const lines = [...openingLines, ...resultLines(this.results, this.obligations.state, asOf)];
    const sources = { balances: Object.fromEntries(this.balances), lines, memberships: this.memberships.state };
    return periodFigures(sources, { ...this.opening, asOf });
  }
}

/**
 * Throws if the replay leaves another amount of a bill open than the event states. A posting lists the open amount of
 * each affected bill in `standing`. So a wrong amount in the opening values is found when that bill is paid.
 */
function requireRecordedBills({ event, after }: Counted): void {
  const { type, data } = event as RecordedEvent<AccountEvent>;
  if (type !== 'ItemPosted') return;
  for (const { itemId, action, open } of data.standing) {
    const item = (after as OpenAccount).items.get(itemId);
    if (!item) continue;
    const itemWithAction = action ? { ...item, action } : item;
    const countsForResults = entersResults(itemWithAction);
    if (countsForResults && item.open !== open)
      throw new RangeError(`it leaves ${open} minor units of ${itemId} open, and they leave ${item.open}`);
  }
}
