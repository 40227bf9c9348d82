// Computes the figures of a period by the formulas of the server. It starts from the opening values, which an export
// has in place of the earlier events, and adds the period's events one by one.
import { FoldInParts, folds, resultLines } from '@jointly/indicators';
import { addTo, earliest, instant, latest, type Instant, type ResultFact } from '@jointly/kernel';
import type { ParsedEntry } from '../entry';
import { History } from '../history';
import { findMisstatedBill, type Effects } from './effects';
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
  take(entry: Required<ParsedEntry>): Counted {
    this.now = latest(this.now, entry.place.recordedAt);
    for (const { account, minor } of postedLines(this.history.upcast(entry.event))) this.post(account, minor);
    const countedEvent = countEvent(entry, this.history, this.opening.timeZone, this.opening.reliabilityVersion);
    this.addFacts(countedEvent);
    const misstatedBill = findMisstatedBill(countedEvent);
    if (misstatedBill) throw new RangeError(misstatedBill);
    return countedEvent;
  }

  /** Adds events that the caller has folded. */
  takeEffects(effects: Effects): void {
    this.now = latest(this.now, effects.lastRecordedAt);
    for (const [account, minor] of effects.posted) this.post(account, minor);
    this.addFacts(effects);
  }

  /** @param asOf the time at which commitments are judged */
  figures(asOf: Instant): PeriodFigures {
    // If the export ends early, `asOf` is before the server's moment. The opening's later results then don't count yet.
    const isServersMoment = asOf === this.opening.asOf;
    const openingLines = this.opening.lines.filter(({ at }) => isServersMoment || at <= asOf);
    const formula = { version: this.opening.resultsVersion };
    const judgedAt = earliest(asOf, this.opening.closedAt ?? asOf);
    const lines = [...openingLines, ...resultLines(this.results, this.obligations.state, judgedAt, formula)];
    const sources = { balances: Object.fromEntries(this.balances), lines, memberships: this.memberships.state };
    return periodFigures(sources, { ...this.opening, asOf });
  }

  /** Adds to the balance of the account's group and, for a member or supplier, to that party's own balance. */
  private post(account: string, minor: number): void {
    for (const key of balanceKeys(account)) addTo(this.balances, key, minor);
  }

  private addFacts({ facts, results }: Pick<Counted, 'facts' | 'results'>): void {
    for (const result of results) this.results.push(result);
    for (const fact of facts) {
      if ('obligation' in fact) this.obligations.take(fact);
      else this.memberships.take(fact);
    }
  }
}
