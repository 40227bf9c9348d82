// Matches payments and credits with debts, and undoes matches when an item is reversed. An item above zero is a debit,
// and one below zero a credit. A `bound` item is an advance or a deposit. An item has a `payer` if somebody else, such
// as a guarantor, paid for the party. An item's `changed` lists the changes that its posting made to earlier matches.
// A match records how much of a debit a credit has settled. A `Draft` is a working copy of the account.
// `draft.match` settles as much as both items have open, up to a limit, and returns that amount. `draft.reduce` takes
// up to an amount off a match. `draft.restore` puts an amount back, at the expense of later matches.
import { Seq } from 'immutable';
import { partition, sortBy } from 'es-toolkit';
import { associationBook } from '../../framework/streams';
import type { NewItem } from '../events';
import { currentDueDate, isOfAction, findOriginalItemId, type Item, type OpenAccount } from '../state/account';
import { freeCredit, openItems, reservedCredit } from '../state/balances';
import { isOnHold } from '../state/disputed-bills';
import { loanSettlementId, followsFrom, toObligationId } from '../state/item-ids';
import { allItems } from '../state/items';
import { isShareOfOutlay, outlastsCorrection } from '../state/records';
import { Draft } from './draft';
import { findTimeOfCredit } from './later-credits';
import { findWriteOff } from './lines';
import { isEnteredAgain } from './supplier-paper-again';
import { replaceWriteOffs } from './write-offs';

/** Undoes the matches of an item that is reversed, and restores those that it had reduced. */
export function undoMatches(draft: Draft, reversedId: string): void {
  const reversed = draft.item(reversedId);
  // A supplier's paper that was entered again only took its own payments back. A credit note must not return them.
  const keepsPayments = draft.account.whose.party.kind === 'SUPPLIER' && isEnteredAgain(draft.account.items, reversed);
  for (const change of keepsPayments ? [] : reversed.changed.toReversed())
    if (change.minor < 0) draft.restore({ ...change, minor: -change.minor });
    else draft.reduce(change, change.minor);
  const originalId = findOriginalItemId(draft.account.items, reversedId);
  // The original's open amount is below zero as long as it is matched for more than is left of it.
  const excess = (): number => -draft.item(originalId).open;
  // Matches are undone in this order until no excess is left: write-offs, ordinary matches, `ownShares` and `lasting`.
  // The last two occur only in recorded actions. `ownShares` settle a member's share with what it paid to the supplier
  // for the group. `lasting` matches should survive a correction, such as those with money that was paid out.
  const latestFirst = draft.getMatches(originalId).toReversed();
  const writeOffs = latestFirst.filter((match) => findWriteOff(draft, match));
  const [lasting, otherMatches] = partition(latestFirst, (match) => outlastsCorrection(draft.account, match));
  const [ownShares, ordinaryMatches] = partition(otherMatches, ({ debit }) =>
    isShareOfOutlay(draft.item(debit), draft.item(originalId)),
  );
  for (const match of [...writeOffs, ...ordinaryMatches, ...ownShares, ...lasting]) draft.reduce(match, excess());
}

/** Matches a new item with one that it names. A payment also replaces a write-off of that item. */
export function matchWith(draft: Draft, { itemId, kind }: NewItem, id: string): void {
  draft.matchPair(id, itemId);
  if (kind === 'PAYMENT') replaceWriteOffs(draft, id, itemId);
}

/**
 * Cancels the written-off instalments of a loan whose payment is reversed. It matches them with the loan's settlement
 * item, which the reversal has freed. Otherwise the member would keep that much of the settlement as credit.
 */
export function cancelInstalments(draft: Draft, loanId: string): void {
  const { items } = draft.account;
  const settlementId = loanSettlementId(loanId);
  if (!items.has(settlementId)) return;
  const instalments = allItems(items).filter(({ itemId }) => followsFrom(itemId, loanId) && itemId !== settlementId);
  for (const { itemId } of instalments) replaceWriteOffs(draft, itemId, settlementId);
}

interface Pair {
  readonly debit: Item;
  readonly credit: Item;
}

const hasBoundItem = ({ debit, credit }: Pair): boolean => (debit.bound ?? credit.bound) === true;

const isOfSameAction = ({ debit, credit: { action } }: Pair) => action !== undefined && isOfAction(debit, action);

/**
 * Matches open credits with open debts. Deposits and advances come first, and only settle items of their joint action.
 * @param inOrderOfArrival whether the credit that came first is used first, and not the one that is due first
 */
export function matchOpenItems(draft: Draft, { inOrderOfArrival = false } = {}): void {
  const byDueDate = matchablePairs(draft);
  const pairs = inOrderOfArrival ? sortBy(byDueDate, [({ credit }) => findTimeOfCredit(credit)]) : byDueDate;
  if (pairs.length === 0) return;
  const [boundPairs, freePairs] = partition(pairs, hasBoundItem);
  for (const { debit, credit } of boundPairs.filter(isOfSameAction)) draft.match(debit.itemId, credit.itemId);
  // This leaves out credit that is reserved for payments to the party that still wait for confirmation. A payer's money
  // needs no such limit, since it is matched only with payments back to the payer.
  let spareCredit = freeCredit(draft.account);
  for (const { debit, credit } of withNewCreditFirst(draft, freePairs))
    if (debit.payer) draft.match(debit.itemId, credit.itemId);
    else spareCredit -= draft.match(debit.itemId, credit.itemId, spareCredit);
}

/**
 * A waiting payout keeps the credit that it had. So debts are paid with what this posting brings or frees, and then
 * with the newest credit. Otherwise the payout would lose its credit if a newer one is taken back, and a bill that is
 * issued again could not get its freed payment back.
 */
function withNewCreditFirst({ account, changes, by: postedId }: Draft, pairs: Pair[]): Pair[] {
  if (reservedCredit(account) === 0) return pairs;
  const freedIds = new Set(changes.filter(({ minor }) => minor < 0).map(({ credit }) => credit));
  const isNew = ({ itemId }: Item) => freedIds.has(itemId) || toObligationId(itemId) === toObligationId(postedId);
  const [withNewCredit, others] = partition(pairs, ({ credit }) => isNew(credit));
  return [...withNewCredit, ...sortBy(others, [({ credit }) => -credit.nth])];
}

/**
 * All pairs of open items that could settle each other, in the order of their dates. A payment to the party that is
 * being posted comes first, so that it uses the party's credit before it becomes a debt. What somebody paid for the
 * party can only be returned to that payer.
 */
function matchablePairs({ account, by: postedId }: Draft): Pair[] {
  const isDebitOnHold = (item: Item) => item.minor > 0 && isOnHold(account.items, item);
  const items = openItems(account);
  if (!items.some(({ minor }) => minor < 0)) return [];
  const matchableItems = items.filter((item) => item.kind !== 'WRITE_OFF' && !isDebitOnHold(item));
  const itemsByDate = Seq(matchableItems)
    .sortBy((item) => currentDueDate(account.items, item) ?? item.paidAt)
    .toArray();
  const [payout, otherDebits] = partition(
    itemsByDate.filter(({ minor }) => minor > 0),
    ({ itemId, kind }) => itemId === postedId && kind === 'PAYMENT',
  );
  const credits = itemsByDate.filter(({ minor }) => minor < 0);
  return [...payout, ...otherDebits]
    .flatMap((debit) => credits.map((credit) => ({ debit, credit })))
    .filter(({ debit, credit }) => debit.payer?.id === credit.payer?.id && canBeSetOff(account, debit, credit));
}

/**
 * The book's own account has the items of many parties that have no account. What one of them owes, such as a grant,
 * pays nothing that is owed to another.
 */
function canBeSetOff({ whose: { party, book = associationBook } }: OpenAccount, debit: Item, credit: Item): boolean {
  const isBooksOwnAccount = party.id === book;
  const areBothDebts = debit.kind === 'OBLIGATION' && credit.kind === 'OBLIGATION';
  if (!isBooksOwnAccount || !areBothDebts) return true;
  const { action, against } = credit;
  if (!action || !debit.action) return false;
  return isOfAction(debit, action) && debit.action.part === action.part && debit.against === against;
}
