import { getOrThrow } from '../../framework/get-or-throw';
import type { MatchChange } from '../events';
import { getMatches } from '../state/balances';
import { withMatchChange, type Item, type Match, type OpenAccount } from '../state/account';

/** Limits the matches in one event to a size that every store accepts. The rest is matched with the next item. */
const mostMatches = 300;

/** An account while an item is posted on it. Each change of a match builds on the previous ones. */
export class Draft {
  readonly changes: MatchChange[] = [];

  constructor(
    public account: OpenAccount,
    /** The id of what changes the matches: an item that is posted, rejected or disputed, or a settled joint action. */
    readonly by: string,
  ) {}

  item(id: string): Item {
    return getOrThrow(this.account.items, id);
  }

  getMatches(id: string): Match[] {
    return getMatches(this.account, id);
  }

  /** Matches the open amounts of two items, up to `limit`, and returns the matched amount. */
  match(debit: string, credit: string, limit = Infinity): number {
    const minor = Math.min(limit, this.item(debit).open, this.item(credit).open);
    if (minor <= 0 || this.changes.length >= mostMatches) return 0;
    this.change({ debit, credit, by: this.by, minor });
    return minor;
  }

  /** Reduces a match by up to this amount. */
  reduce(match: Match, limit: number): void {
    const existing = this.getMatches(match.debit).find((other) => isSameMatch(match, other))!;
    const minor = Math.min(limit, existing.minor);
    if (minor > 0) this.change({ ...match, minor: -minor });
  }

  /** Restores this amount of a match. Later matches are reduced to make it possible. */
  restore(match: Match): void {
    const sides = [match.debit, match.credit];
    for (const side of sides) {
      const matches = this.getMatches(side);
      const later = matches.slice(matches.findIndex((other) => isSameMatch(match, other)) + 1);
      for (const other of later.toReversed()) this.reduce(other, match.minor - this.item(side).open);
    }
    const minor = Math.min(match.minor, ...sides.map((side) => this.item(side).open));
    if (minor > 0) this.change({ ...match, minor });
  }

  private change(change: MatchChange): void {
    this.account = withMatchChange(this.account, change);
    this.changes.push(change);
  }
}

const isSameMatch = (one: Match, other: Match): boolean =>
  one.debit === other.debit && one.credit === other.credit && one.by === other.by;
