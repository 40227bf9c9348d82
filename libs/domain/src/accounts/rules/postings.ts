// Builds and posts the items of one command.
import { omit } from 'es-toolkit';
import { ifSet, money, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { AccountEvent, NewItem } from '../events';
import { withPosting, reversibleAmount, type OpenAccount } from '../state/account';
import { withLackingCredit } from '../state/lacking-credit';
import { computePosting, type PostingOptions } from './effects';
import { withRevisedItems } from './linked-items';

/** Posts items one after the other. Each finds the account as the earlier ones left it. */
export class Postings {
  readonly events: Extract<AccountEvent, { type: 'ItemPosted' }>[] = [];
  /** Computes the latest posting, and replaces it if it was computed before. */
  private postLatest?: (position: { readonly isFollowed: boolean }) => void;

  constructor(
    public account: OpenAccount,
    private readonly now: Instant,
    /** Fields that every item gets. An item keeps a document of its own. */
    private readonly details: Partial<NewItem> = {},
    /**
     * Set if free credit is matched only after the last item. Otherwise it would pay bills that the next item changes.
     * Nobody knows which item is the last, so each is posted as if it were, and computed again if another one follows.
     */
    private readonly matchesOnce = false,
  ) {}

  /** @param settlesFirst the ids of the items that it is matched with before all others */
  post(item: NewItem, settlesFirst: readonly string[] = [], options: PostingOptions = {}): void {
    if (this.matchesOnce) this.postLatest?.({ isFollowed: true });
    const before = this.account;
    const details = item.document === undefined ? this.details : omit(this.details, ['document', 'formerDocuments']);
    const index = this.events.length;
    this.postLatest = ({ isFollowed }) => {
      const allOptions = { isFollowed, ...options };
      const posting = computePosting(before, { ...item, ...details }, this.now, settlesFirst, allOptions);
      this.account = withLackingCredit(withPosting(before, posting), before, posting);
      this.events[index] = { type: 'ItemPosted', data: withRevisedItems(this.account, posting, this.now) };
    };
    this.postLatest({ isFollowed: false });
  }
}

/** A new item that reverses what is left of the item `undoes`, or `limit` minor units of it at most. */
export function buildReversal(
  { items, currency }: OpenAccount,
  itemId: string,
  undoes: string,
  limit = Infinity,
): NewItem {
  const { kind, minor, action, against, to, counterpart } = getOrThrow(items, undoes);
  const amount = money(-Math.sign(minor) * Math.min(reversibleAmount(items, undoes), limit), currency);
  return { itemId, kind, undoes, amount, ...ifSet({ action, counterpart, against, to }) };
}
