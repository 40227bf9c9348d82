// What is posted when an entry is confirmed: the entry itself, and the difference that belongs to it.
import type { Instant, Money } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { differenceIdOf } from '../state/differences';
import { exchangeDifferenceOf } from './exchange-difference';
import { postingOf, reversalOf } from './matching';
import { smallDifferenceOf } from './small-difference';
import { withPosting, type Entered, type NewItem, type OpenAccount, type Posting } from '../state/account';

/** Posts items one after the other. Each finds the account as the earlier ones left it. */
export class Postings {
  readonly all: Posting[] = [];

  constructor(
    public account: OpenAccount,
    private readonly now: Instant,
  ) {}

  /** @param settles the items that are settled before others */
  post(item: NewItem, ...settles: readonly string[]): void {
    const posting = postingOf(this.account, item, this.now, ...settles);
    this.account = withPosting(this.account, posting);
    this.all.push(posting);
  }
}

/** @param limit the largest difference that the association lets go */
export function postEntry(postings: Postings, entry: Entered, limit: Money | undefined): void {
  const {
    enteredBy: _,
    instalments: __,
    settledAmount: ___,
    hasEvidence: ____,
    meantFor,
    alsoFor = [],
    ...item
  } = entry;
  if (item.undoes !== undefined) return postReversal(postings, item, item.undoes);
  const bills = meantFor === undefined ? [] : [meantFor, ...alsoFor];
  const exchange = exchangeDifferenceOf(entry);
  const isLoss = exchange !== undefined && exchange.amount.minor < 0;
  // A gain settles a part of the bill. A loss takes its part of the payment, before that reaches the bill.
  if (exchange) postings.post(exchange, ...(isLoss ? [] : bills));
  postings.post(item, ...(isLoss ? [exchange.itemId] : []), ...bills);
  if (item.kind !== 'PAYMENT' || item.foreignAmount) return;
  const small = smallDifferenceOf(postings.account, item.itemId, limit);
  if (small) postings.post(small.item, small.restOf);
}

/** A difference is taken back after its payment, and restored before it, so that the payment finds its old matches. */
function postReversal(postings: Postings, reversal: NewItem, undoes: string): void {
  const { account } = postings;
  const difference = account.items.get(differenceIdOf(undoes));
  if (!difference) return postings.post(reversal);
  const opposite = {
    ...reversalOf(account, differenceIdOf(reversal.itemId), difference.itemId),
    datedAt: reversal.datedAt!,
  };
  for (const item of isTakingBack(account, undoes) ? [reversal, opposite] : [opposite, reversal]) postings.post(item);
}

/** Whether reversing this item takes the original one back. Otherwise it restores it. */
function isTakingBack(account: OpenAccount, id: string): boolean {
  const { undoes } = getOrThrow(account.items, id);
  return undoes === undefined || !isTakingBack(account, undoes);
}
