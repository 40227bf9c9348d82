// Builds and posts the items of one command.
import { omit } from 'es-toolkit';
import { ifSet, money, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { AccountEvent, NewItem, Posting } from '../events';
import { withPosting, reversibleAmount, type OpenAccount } from '../state/account';
import { computePosting, computeUnmatchedPosting } from './effects';

/** Posts items one after the other. Each finds the account as the earlier ones left it. */
export class Postings {
  readonly events: Extract<AccountEvent, { type: 'ItemPosted' }>[] = [];

  constructor(
    public account: OpenAccount,
    private readonly now: Instant,
    /** Fields that every item gets. An item keeps a document of its own. */
    private readonly details: Partial<NewItem> = {},
  ) {}

  /** @param settlesFirst the ids of the items that it is matched with before all others */
  post(item: NewItem, settlesFirst: readonly string[] = []): void {
    this.add(computePosting(this.account, this.withDetails(item), this.now, settlesFirst));
  }

  /** Posts one of two reversals that cancel each other out. */
  postUnmatched(item: NewItem): void {
    this.add(computeUnmatchedPosting(this.account, this.withDetails(item), this.now));
  }

  private withDetails(item: NewItem): NewItem {
    const details = item.document === undefined ? this.details : omit(this.details, ['document', 'formerDocuments']);
    return { ...item, ...details };
  }

  private add(posting: Posting): void {
    this.account = withPosting(this.account, posting);
    this.events.push({ type: 'ItemPosted', data: posting });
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
