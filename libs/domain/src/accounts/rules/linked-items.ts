// A backdated correction changes what was open on past days, also for the items that settled the corrected one. This
// file finds those "linked" items. The event lists them as `revisedItems`, and `years/past-settlements.ts` recalculates
// their past open amounts.
//
// Example: one payment settled two bills. If the first bill is corrected, the payment and both bills are linked.
//
// A match says that a credit settled a debit. An item's `left` is the part that was not reversed, `open` the unsettled
// part, and `nth` its place in the order of posting. A reversal names its item in `undoes`.
import { sortBy } from 'es-toolkit';
import { latest, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { isOfRecord } from '../chart';
import { mostRevisedItems } from '../events';
import type { Item, OpenAccount, Posting } from '../state/account';
import { getMatches } from '../state/balances';
import { getAccountingDate } from '../state/dates';
import { allItems, reversalsOfPayments, signedAmountLeft } from '../state/items';
import { originalsForSameThing } from '../state/same-thing';

/**
 * Lists the items of the same recorded action that have the opposite sign. If a credit of 100 was paid out and is
 * corrected to 80, the member gets a new bill of 20. The two are not matched, but only 80 were owed before the payout.
 */
function listOpposites({ items }: OpenAccount, item: Item): Item[] {
  const { action, kind, minor, undoes } = item;
  if (!action || undoes || kind !== 'OBLIGATION' || !isOfRecord(item)) return [];
  return originalsForSameThing(items, { ...item, action }).filter((original) => original.minor * minor < 0);
}

const isCorrected = (account: OpenAccount, item: Item): boolean =>
  item.left !== Math.abs(item.minor) || listOpposites(account, item).length > 0;

/** Whether a bill was entered or paid after the posting with this number, or is still open. */
function wasOpenAfter(account: OpenAccount, { itemId, open }: Item, nth: number): boolean {
  const ids = [itemId, ...getMatches(account, itemId).flatMap(({ debit, credit }) => [debit, credit])];
  return open > 0 || ids.some((id) => getOrThrow(account.items, id).nth > nth);
}

/**
 * A payment settled the bills of its time until it bounced, but is matched with none after that.
 * Lists the payments that bounced after a date and could have settled a changed item, with such bills.
 */
function listBouncedItems(account: OpenAccount, changedItems: readonly Item[], from: Instant): Item[] {
  const { items } = account;
  return reversalsOfPayments(items).flatMap(({ undoes = '', datedAt: bouncedAt = from, nth }) => {
    const payment = getOrThrow(items, undoes);
    // An advance or a deposit (`bound`), and money from another `payer`, can't settle just any bill.
    if (payment.bound || payment.payer) return [];
    const stoodAfterDate = bouncedAt > latest(from, payment.datedAt ?? from);
    const isBill = (item: Item) => item.kind === 'OBLIGATION' && item.minor * payment.minor < 0;
    if (!stoodAfterDate || !changedItems.some(isBill)) return [];
    const bills = allItems(items).filter((item) => isBill(item) && wasOpenAfter(account, item, nth));
    return [payment, ...bills.filter(({ datedAt = from }) => datedAt < bouncedAt)];
  });
}

/**
 * Collects the items that present and former matches connect with `firstIds`. It follows no match between two
 * uncorrected items that are older than `from`, since nothing changes for them.
 */
export function listLinkedItems(account: OpenAccount, firstIds: readonly string[], from: Instant): Item[] {
  const getItem = (id: string) => getOrThrow(account.items, id);
  const mayChange = (item: Item) => (item.datedAt ?? from) >= from || isCorrected(account, item);
  const bouncedIds = listBouncedItems(account, firstIds.map(getItem), from).map(({ itemId }) => itemId);
  const ids = new Set([...firstIds, ...bouncedIds].slice(0, mostRevisedItems));
  // The loop also visits the ids that it adds.
  for (const id of ids) {
    for (const { itemId } of listOpposites(account, getItem(id))) if (ids.size < mostRevisedItems) ids.add(itemId);
    for (const { debit, credit } of getMatches(account, id))
      if (ids.size < mostRevisedItems && [debit, credit].map(getItem).some(mayChange)) ids.add(debit).add(credit);
  }
  return [...ids].map(getItem).filter(({ kind, undoes }) => kind !== 'WRITE_OFF' && undoes === undefined);
}

/** Lists first the items that are most likely to have been open: the newest ones that still stand. */
export function describeRevision(items: readonly Item[]): Pick<Posting, 'revisedItems'> {
  const revisedItems = sortBy(items, [({ left }) => -Math.sign(left), ({ nth }) => -nth]).map((item) => ({
    itemId: item.itemId,
    minor: signedAmountLeft(item) || item.minor,
  }));
  return revisedItems.length > 1 ? { revisedItems } : {};
}

/**
 * Adds `revisedItems` to a backdated posting, if it is a reversal, a payment that took the place of later credits, or
 * linked with a corrected item.
 */
export function withRevisedItems(accountAfter: OpenAccount, posting: Posting, now: Instant): Posting {
  const date = getAccountingDate({ data: posting, occurredAt: now });
  if (date >= now) return posting;
  const changedIds = posting.standing.map(({ itemId }) => itemId);
  const items = listLinkedItems(accountAfter, changedIds, date);
  const displacesCredits = posting.kind === 'PAYMENT' && posting.matches.some(({ minor }) => minor < 0);
  return posting.undoes || displacesCredits || items.some((item) => isCorrected(accountAfter, item))
    ? { ...posting, ...describeRevision(items) }
    : posting;
}
