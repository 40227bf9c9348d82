// The state of an account: its items, and which of them settle each other. A member who owes 300 and pays 500 has two
// items, which are matched for 300. The other 200 stay open as the member's credit.
//
// No item is ever deleted. A reversal is a new item whose field `undoes` names an earlier item. A reversal can be
// reversed too, which restores the earlier item. An item has three amounts in minor units: `minor` is the posted amount
// (above zero for a debt of the party), `left` is the part that was not reversed, and `open` is the part of `left` that
// is not matched. An item that is `bound` is an advance or a deposit, and is matched only within its joint action.
import { Map, OrderedMap, Set } from 'immutable';
import { ifSet, type Currency, type Instant, type Money, type PersonId } from '@jointly/kernel';
import { createOmitter } from '../../framework/omitter';
import { getOrThrow, updateOrThrow } from '../../framework/get-or-throw';
import type { PackableMap } from '../../framework/packed-map';
import type { Closure } from '../../party-states/association/closures';
import type { Action, MatchChange, Effects, NewItem, Posting } from '../events';
import { chooseDebtId, regainsPayments } from './debt-of-bill';
import { withJoinedDebt } from './debts';
import { isSmallDifference } from './item-ids';
import { isOfAction, itemsOfAction, type Item, type Items } from './items';
import type { Absent } from '../../framework/existing';

export { isOfAction, type Item, type Items, type Posting };

/** The amount for which two items of opposite directions are matched. */
export type Match = MatchChange;

/** An item that somebody entered and nobody has decided on yet. */
export type Entered = NewItem & {
  /** The item that it settles first. */
  readonly meantFor?: string;
  /** Set for a write-off that names an increase, but covers its whole debt. */
  readonly coversDebt?: true;
  /** The items that it settles next. */
  readonly alsoFor?: readonly string[];
  /** The wrong entry that is reversed when this one is confirmed. */
  readonly replaces?: string;
  /** For a payment in another currency: the amount that it settles of the item `meantFor`. */
  readonly settledAmount?: Money;
  readonly instalments?: number;
  readonly enteredBy: PersonId;
  readonly needsTwoApprovals?: true;
  readonly firstApprovedBy?: PersonId;
  readonly hasEvidence?: true;
};

/** The party of the account, and the consortium whose book it is in. Without `book`, it is in the association's. */
export type Whose = Pick<Posting, 'party' | 'book'>;

/** A member's latest notice that it has paid a bill. */
export interface Notice {
  readonly billId: string;
  readonly minor: number;
  readonly reportedAt: Instant;
  /** Set if it came with a receipt. */
  readonly evidence?: true;
  /** The id of the latest payment that was entered in answer to this notice. */
  readonly takenUpBy?: string;
  /** Set once it is withdrawn or dismissed. */
  readonly hasEnded?: true;
}

export interface OpenAccount {
  readonly status: 'OPEN';
  readonly whose: Whose;
  readonly currency: Currency;
  /** All items by their ids, including the settled ones. */
  readonly items: Items;
  /** The ids of items with an open part. */
  readonly open: Set<string>;
  readonly matches: PackableMap<Match>;
  /** Entries that wait for a second person. */
  readonly entered: Map<string, Entered>;
  /** Entries that were rejected. */
  readonly rejected: Map<string, true>;
  /** What the member need not pay ahead, in minor units, by the id of the joint action. */
  readonly waivers?: Map<string, number>;
  /** The purchases whose bill a prepayment covered in full. */
  readonly prepaidBills?: Set<string>;
  /** The recorded actions with items here whose part the member has confirmed. */
  readonly confirmedRecords?: Set<string>;
  readonly objectedRecords?: Set<string>;
  /** The whole days on which the member could not pay its debts, because the association was closed. */
  readonly closures?: readonly Closure[];
  /** A member's latest payments that named no bill. */
  readonly unnamedPayments?: readonly { readonly itemId: string; readonly paidAt: Instant }[];
  /** The notices of payment by the ids of their bills, in the order in which each bill got its first notice. */
  readonly notices?: OrderedMap<string, Notice>;
}

export type AccountState = Absent | OpenAccount;

export const noAccount: AccountState = { status: 'ABSENT' };

export const findItem = (state: AccountState, id: string | undefined): Item | undefined =>
  state.status === 'OPEN' && id !== undefined ? state.items.get(id) : undefined;

/** Whether it is a member's own payment, which can settle any of its debts. */
export const isMembersPayment = ({ whose }: OpenAccount, { kind, amount, undoes, bound, payer }: NewItem): boolean =>
  whose.party.kind === 'MEMBER' && kind === 'PAYMENT' && amount.minor < 0 && !undoes && !bound && !payer;

/** Returns the account. If it does not exist yet, this creates an empty one in the currency of the first amount. */
export function openAccount(
  state: AccountState,
  { party, book, amount }: Whose & { readonly amount: Money },
): OpenAccount {
  if (state.status === 'OPEN') return state;
  return {
    status: 'OPEN',
    whose: { party, ...ifSet({ book }) },
    currency: amount.currency,
    items: OrderedMap<string, Item>(),
    open: Set<string>(),
    matches: Map<string, Match>(),
    entered: Map<string, Entered>(),
    rejected: Map<string, true>(),
  };
}

/** Copies a posting without these fields. */
const keepFieldsOfItem = createOmitter([
  'matches',
  'standing',
  'party',
  'book',
  'lines',
  'takings',
  'byDispute',
  'lowersIncrease',
  'revisedItems',
]);

/** Adds an item with all changes of its posting. */
export function withPosting(before: OpenAccount, posting: Posting): OpenAccount {
  const { matches, standing } = posting;
  const item = keepFieldsOfItem(posting);
  // An item remembers the earlier matches that its posting changed. A bill that is issued again does not:
  // it only takes back its own payments, so lowering it must not return these payments to other bills.
  const isIssuedAgain = matches.length > 0 && regainsPayments({ minor: item.amount.minor, ...item });
  const changedEarlierMatches = matches.filter(({ by }) => by !== item.itemId);
  const posted = withPostedItem(before, item, isIssuedAgain ? [] : changedEarlierMatches);
  const correctedId = findOriginalItemId(posted.items, item.itemId);
  const account = changedEarlierMatches.filter(({ debit }) => debit !== correctedId).reduce(withLostMatch, posted);
  return withEffects(account, { matches, standing }, item.itemId);
}

function withLostMatch(account: OpenAccount, change: MatchChange): OpenAccount {
  const { lostMatches = [] } = getOrThrow(account.items, change.debit);
  return { ...account, items: updateOrThrow(account.items, change.debit, { lostMatches: [...lostMatches, change] }) };
}

/**
 * Applies the changed matches, and the new due dates of the items that `standing` lists.
 * @param postedId the item whose posting had these effects. Once it is reversed, its dates no longer count.
 */
export function withEffects(before: OpenAccount, { matches, standing }: Effects, postedId?: string): OpenAccount {
  const account = matches.reduce(withMatchChange, before);
  let { items } = account;
  for (const { itemId, dueAt } of standing) {
    const item = getOrThrow(items, itemId);
    const isNewDueDate = dueAt !== undefined && currentDueDate(items, item) !== dueAt;
    if (isNewDueDate) items = items.set(itemId, { ...item, dues: [...item.dues, { by: postedId ?? itemId, dueAt }] });
  }
  return items === account.items ? account : { ...account, items };
}

/**
 * Adds an item without its matches. If it is a reversal, the item that it reverses is reduced.
 * @param changedMatches the changes that the item's posting made to earlier matches
 */
export function withPostedItem(
  before: OpenAccount,
  posted: NewItem,
  changedMatches: Item['changed'] = [],
): OpenAccount {
  const { amount, undoes, dueAt, continues, debtId: recordedDebtId, ...details } = posted;
  const size = Math.abs(amount.minor);
  const isOriginal = undoes === undefined;
  const openAmount = isOriginal && details.kind !== 'TRANSFER' ? size : 0;
  // With a spread, each item could get a hidden class of its own, which slows down all code that reads items.
  const item: Item = Object.assign(details, {
    nth: before.items.size,
    minor: amount.minor,
    left: size,
    open: openAmount,
    lost: 0,
    changed: changedMatches,
    matchedBy: [],
    ...(isOriginal ? {} : { undoes }),
    dues: isOriginal && dueAt ? [{ by: details.itemId, dueAt }] : [],
  });
  const account = withItem(isOriginal ? before : withReducedItem(before, undoes, size), item);
  let { items } = account;
  // A bill that raises an earlier one joins its debt. If the event names no debt, `chooseDebtId` infers it.
  if (isOriginal && item.kind === 'OBLIGATION')
    items = withJoinedDebt(
      items,
      item.itemId,
      recordedDebtId ?? chooseDebtId(before.items, before.whose.party, posted),
    );
  if (continues && dueAt) items = withContinuation(items, item.itemId, continues, dueAt);
  return { ...account, items, entered: account.entered.delete(details.itemId) };
}

/** Links a bill that is issued again with the bill that was taken back. A grace period that had ended stays ended. */
function withContinuation(
  items: Items,
  postedId: string,
  continues: NonNullable<Item['continues']>,
  dueAt: Instant,
): Items {
  const billId = findOriginalItemId(items, postedId);
  const { continuedBy = [] } = getOrThrow(items, continues.billId);
  const lapsedDueDate = findLapsedDate(items, continues.billId);
  const linkedItems = updateOrThrow(items, continues.billId, { continuedBy: [...continuedBy, billId] });
  return updateOrThrow(withJoinedDebt(linkedItems, billId, continues.billId), billId, {
    continues,
    dues: [{ by: billId, dueAt }],
    ...ifSet({ lapsed: lapsedDueDate }),
  });
}

/** The due date whose grace period has ended, for this bill or for one that it continues. */
function findLapsedDate(items: Items, billId: string): Instant | undefined {
  const { lapsed: lapsedDueDate, continues } = getOrThrow(items, billId);
  return lapsedDueDate ?? (continues && findLapsedDate(items, continues.billId));
}

const withItem = (account: OpenAccount, item: Item): OpenAccount => ({
  ...account,
  items: account.items.set(item.itemId, item),
  open: item.open > 0 ? account.open.add(item.itemId) : account.open.delete(item.itemId),
});

/**
 * Reduces an item by `size`, or increases the item if `size` is negative. If the item is a reversal, the item that it
 * reversed changes the other way.
 */
function withReducedItem(account: OpenAccount, id: string, size: number): OpenAccount {
  const item = getOrThrow(account.items, id);
  const { kind, undoes, left } = item;
  const openAmount = undoes !== undefined || kind === 'TRANSFER' ? 0 : item.open - size;
  const reducedAccount = withItem(account, { ...item, left: left - size, open: openAmount });
  return undoes === undefined ? reducedAccount : withReducedItem(reducedAccount, undoes, -size);
}

/**
 * Returns the part of an item that can still be reversed, in minor units. Suppose that B reversed the bill A, and C
 * reversed B, which restored A. Reversing C reduces A again, so no more can be reversed of C than of A.
 */
export function reversibleAmount(items: Items, id: string): number {
  const { undoes, left } = getOrThrow(items, id);
  const restoredId = undoes === undefined ? undefined : getOrThrow(items, undoes).undoes;
  return restoredId === undefined ? left : Math.min(left, reversibleAmount(items, restoredId));
}

/**
 * Lists the ids from an item back to its original. If C reverses B, and B reverses A, the chain of C is [C, B, A].
 */
export function reversalChain(items: Items, id: string): string[] {
  const { undoes } = getOrThrow(items, id);
  return undoes === undefined ? [id] : [id, ...reversalChain(items, undoes)];
}

export const findOriginalItemId = (items: Items, id: string): string => reversalChain(items, id).at(-1) ?? id;

/** Makes advances and deposits for a joint action available for any item. */
export function withoutBinding(account: OpenAccount, action: Action): OpenAccount {
  let { items } = account;
  for (const { bound, boundAt: _boundAt, ...unboundItem } of itemsOfAction(items, action))
    if (bound) items = items.set(unboundItem.itemId, unboundItem);
  return { ...account, items };
}

/** Adds, changes or removes a match. */
export function withMatchChange(account: OpenAccount, change: MatchChange): OpenAccount {
  const { debit, credit, by } = change;
  const key = `${debit} ${credit} ${by}`;
  const earlierMatch = account.matches.get(key);
  const withMatchedItem = (current: OpenAccount, id: string, otherId: string): OpenAccount => {
    const item = getOrThrow(current.items, id);
    const otherItem = getOrThrow(current.items, otherId);
    const isLoss = otherItem.kind === 'WRITE_OFF' && !isSmallDifference(otherItem);
    const writtenOffAmount = isLoss ? item.lost + change.minor : item.lost;
    // `concat` saves memory: an array made by a spread would reserve room for 16 more keys in each item.
    const matchedBy = earlierMatch ? item.matchedBy : item.matchedBy.concat(key);
    return withItem(current, { ...item, open: item.open - change.minor, lost: writtenOffAmount, matchedBy });
  };
  const matches = account.matches.set(key, { ...change, minor: (earlierMatch?.minor ?? 0) + change.minor });
  const withDebitChanged = withMatchedItem(account, debit, credit);
  return { ...withMatchedItem(withDebitChanged, credit, debit), matches };
}

/** The due date of an item. Dates that were set by reversed items do not count. */
export const currentDueDate = (items: Items, { itemId, dues }: Item): Instant | undefined =>
  dues.findLast(({ by }) => by === itemId || getOrThrow(items, by).left > 0)?.dueAt;
