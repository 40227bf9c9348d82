import { orThrow } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { MatchChange } from '../events';
import { getMatches } from '../state/balances';
import { withMatchChange, type Item, type Match, type OpenAccount } from '../state/account';

/** Limits the matches in one event to a size that every store accepts. The rest is matched with the next item. */
const mostMatches = 300;

/**
 * A working copy of an account while an item is posted on it. A match records how much of a debit (such as a bill) a
 * credit (such as a payment) settles. Each change of a match builds on the previous ones, and is noted in `changes`.
 */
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

  /** Matches two items. The sign of the second item says which of the two is the debit. */
  matchPair(id: string, otherId: string, limit = Infinity): void {
    if (this.item(otherId).minor > 0) this.match(otherId, id, limit);
    else this.match(id, otherId, limit);
  }

  /** Reduces a match by up to this amount. */
  reduce(match: Match, limit: number): void {
    const existingMatch = this.getMatches(match.debit).find((candidate) => isSameMatch(match, candidate));
    const minor = Math.min(limit, orThrow(existingMatch, 'the match to reduce').minor);
    if (minor > 0) this.change({ ...match, minor: -minor });
  }

  /** Restores this amount of a match. Later matches of its two items are reduced to make room for it. */
  restore(match: Match): void {
    const sides = [match.debit, match.credit];
    for (const side of sides) {
      const matches = this.getMatches(side);
      const index = matches.findIndex((candidate) => isSameMatch(match, candidate));
      const laterMatches = matches.slice(index + 1);
      for (const laterMatch of laterMatches.toReversed()) this.reduce(laterMatch, match.minor - this.item(side).open);
    }
    const minor = Math.min(match.minor, ...sides.map((side) => this.item(side).open));
    if (minor > 0) this.change({ ...match, minor });
  }

  private change(change: MatchChange): void {
    this.account = withMatchChange(this.account, change);
    this.changes.push(change);
  }
}

export const isSameMatch = (first: Match, second: Match): boolean =>
  first.debit === second.debit && first.credit === second.credit && first.by === second.by;
