// Matches payments and credits with debts, and computes everything that a new item changes on its account.
import { Seq } from 'immutable';
import { latest, money, type Instant } from '@jointly/kernel';
import { updateOrThrow, getOrThrow } from '../../framework/get-or-throw';
import { associationBook } from '../../framework/streams';
import { Draft } from './draft';
import type { Action, Standing } from '../events';
import { allItems, itemsOfAction } from '../state/items';
import { linesOf, writeOffIn } from './lines';
import { takingsOf } from '../state/takings';
import { freeCredit, openItems } from '../state/balances';
import { dueOf } from '../state/account';
import {
  isOfAction,
  withPostedItem,
  withoutBinding,
  reversibleAmount,
  type Effects,
  type Item,
  type NewItem,
  type OpenAccount,
  type Posting,
} from '../state/account';

/**
 * Posts an item with everything that it changes on its account. An item that it reverses loses its matches, the latest
 * first. If it reverses a reversal, those matches are restored before later ones. Then free credit is matched with what
 * is owed, in the order of due dates. The items `meantFor` are matched first.
 */
export function postingOf(before: OpenAccount, item: NewItem, now: Instant, ...meantFor: readonly string[]): Posting {
  const { itemId, kind, undoes, dueAt } = item;
  const draft = new Draft(withPostedItem(before, item), itemId);
  // The original item, if this one reverses another.
  const originals = undoes === undefined ? [] : [undo(draft, undoes)];
  for (const id of meantFor) matchWith(draft, item, id);
  for (const id of originals) cancelInstalments(draft, id);
  matchFreely(draft);
  const effects = effectsOf(before, draft, [itemId, ...originals], {
    now,
    dueAt,
    // Nobody reverses an obligation by hand, so no person has named its date.
    isNamed: undoes !== undefined && kind !== 'OBLIGATION',
  });
  return { ...item, ...before.whose, ...effects, lines: linesOf(draft, item) };
}

/**
 * The changes when a party's part of a joint action is settled: the rest of its advances becomes a debt or free credit.
 */
export function settlementEffectsOf(before: OpenAccount, action: Action, now: Instant, dueAt: Instant): Effects {
  const draft = new Draft(withoutBinding(before, action), action.id);
  matchFreely(draft);
  const freed = itemsOfAction(before.items, action).flatMap(({ itemId, bound }) => (bound ? itemId : []));
  return effectsOf(before, draft, freed, { now, dueAt });
}

/** The changes when an entry is rejected: credit that was reserved to be paid out can be used for debts again. */
export function rejectionEffectsOf(before: OpenAccount, itemId: string, now: Instant): Effects {
  const draft = new Draft({ ...before, entered: before.entered.delete(itemId) }, itemId);
  matchFreely(draft);
  return effectsOf(before, draft, [], { now, dueAt: undefined });
}

/**
 * The changes when an item is disputed, or when the dispute ends. After the dispute, the item is matched like any other
 * again, and may have a later due date.
 */
export function disputeEffectsOf(
  { items, ...account }: OpenAccount,
  { itemId, disputeId, dueAt }: Disputing,
  now: Instant,
) {
  const { dues, minor } = getOrThrow(items, itemId);
  const item = { disputed: disputeId, dues: dueAt && minor > 0 ? [...dues, { by: itemId, dueAt }] : dues };
  const before = { ...account, items: updateOrThrow(items, itemId, item) };
  const draft = new Draft(before, itemId);
  matchFreely(draft);
  return effectsOf(before, draft, [itemId], { now, dueAt: undefined });
}

interface Disputing {
  readonly itemId: string;
  readonly disputeId?: string;
  readonly dueAt?: Instant;
}

/** The reversal of what is left of the item `undoes`, or of `limit` minor units of it at most. */
export function reversalOf(
  { items, currency }: OpenAccount,
  itemId: string,
  undoes: string,
  limit = Infinity,
): NewItem {
  const { kind, minor, action, against, to } = getOrThrow(items, undoes);
  const amount = money(-Math.sign(minor) * Math.min(reversibleAmount(items, undoes), limit), currency);
  const ledgerAccounts = { ...(against !== undefined && { against }), ...(to !== undefined && { to }) };
  return { itemId, kind, undoes, amount, ...(action && { action }), ...ledgerAccounts };
}

/**
 * Reverses the changes that the item had made. Then the original item loses the matches that exceed its remaining
 * amount: first what was written off, then the latest match. As long as there are such matches, its open amount is
 * below zero. After that, `lessen` changes nothing, since it ignores amounts that are not above zero. Returns the id of
 * the original item, which may have been reversed several times.
 */
function undo(draft: Draft, id: string): string {
  const { changed } = draft.item(id);
  for (const change of changed.toReversed())
    if (change.minor < 0) draft.restore({ ...change, minor: -change.minor });
    else draft.lessen(change, change.minor);
  const root = rootOf(draft, id);
  const latestFirst = draft.matchesOf(root).toReversed();
  const writeOffsFirst = [...latestFirst.filter((match) => writeOffIn(draft, match)), ...latestFirst];
  for (const match of writeOffsFirst) draft.lessen(match, -draft.item(root).open);
  return root;
}

/** The original item of a reversal, or of a reversal of a reversal. */
const rootOf = (draft: Draft, id: string): string => {
  const { undoes } = draft.item(id);
  return undoes === undefined ? id : rootOf(draft, undoes);
};

/** A payment for an item that was written off revives the paid part of it. */
function matchWith(draft: Draft, { itemId, kind, amount }: NewItem, id: string): void {
  const pair = amount.minor > 0 ? ([itemId, id] as const) : ([id, itemId] as const);
  draft.match(...pair);
  if (kind === 'PAYMENT') revive(draft, id, itemId);
}

/** Matches what was written off of an item with another item instead, such as a late payment. */
function revive(draft: Draft, id: string, otherId: string): void {
  const pair = draft.item(otherId).minor > 0 ? ([otherId, id] as const) : ([id, otherId] as const);
  const writtenOff = draft.matchesOf(id).filter((match) => writeOffIn(draft, match));
  for (const match of writtenOff.toReversed()) {
    draft.lessen(match, draft.item(otherId).open);
    draft.match(...pair);
  }
}

/** The id of the item that settles the payment of a loan. The ids of the instalments begin with the loan’s id, too. */
export const loanSettlementId = (loan: string): string => `${loan}_loan`;

/**
 * If a loan was not paid out after all, its instalments are cancelled, including what was written off. Otherwise, the
 * member would get credit for that.
 */
function cancelInstalments(draft: Draft, loan: string): void {
  const { items } = draft.account;
  const settlement = loanSettlementId(loan);
  if (!items.has(settlement)) return;
  const instalments = allItems(items).filter(({ itemId }) => itemId.startsWith(`${loan}_`) && itemId !== settlement);
  for (const { itemId } of instalments) revive(draft, itemId, settlement);
}

/**
 * Deposits and advances are matched first, and only with items of their own joint action. A payment to the party uses
 * its credit before it becomes a debt. The credit that was reserved for it is free by then, since `withPostedItem` has
 * removed its entry. What somebody paid for the party can only be returned to that payer.
 */
function matchFreely(draft: Draft): void {
  const { items } = draft.account;
  // The payment to the party that is being posted now. It comes first, since an empty text sorts before every date.
  const isPaidOut = ({ itemId, kind, minor }: Item): boolean => itemId === draft.by && kind === 'PAYMENT' && minor > 0;
  const inOrder = Seq(openItems(draft.account))
    .filter(({ kind, minor, disputed }) => kind !== 'WRITE_OFF' && !(disputed && minor > 0))
    .sortBy((item) => (isPaidOut(item) ? '' : (dueOf(items, item) ?? item.paidAt!)))
    .toArray();
  const pairs = inOrder
    .filter(({ minor }) => minor > 0)
    .flatMap((debit) => inOrder.filter(({ minor }) => minor < 0).map((credit) => ({ debit, credit })))
    .filter(({ debit, credit }) => debit.payer?.id === credit.payer?.id && canBeSetOff(draft.account, debit, credit));
  for (const { debit, credit } of pairs.filter(isBound))
    if (debit.action && credit.action && isOfAction(debit, credit.action)) draft.match(debit.itemId, credit.itemId);
  // This leaves out credit that is reserved for payments to the party that still wait for confirmation. A payer's money
  // needs no such limit, since it is matched only with payments back to the payer.
  let spareCredit = freeCredit(draft.account);
  for (const { debit, credit } of pairs.filter((pair) => !isBound(pair)))
    if (debit.payer) draft.match(debit.itemId, credit.itemId);
    else spareCredit -= draft.match(debit.itemId, credit.itemId, spareCredit);
}

/**
 * The book's own account has the items of many parties that have no account. What one of them owes, such as a grant,
 * pays nothing that is owed to another.
 */
function canBeSetOff({ whose: { party, book = associationBook } }: OpenAccount, debit: Item, credit: Item): boolean {
  if (party.id !== book || debit.kind !== 'OBLIGATION' || credit.kind !== 'OBLIGATION') return true;
  return (
    isOfAction(debit, credit.action!) && debit.action!.part === credit.action!.part && debit.against === credit.against
  );
}

const isBound = ({ debit, credit }: { readonly debit: Item; readonly credit: Item }): boolean =>
  (debit.bound ?? credit.bound) === true;

interface Dates {
  readonly now: Instant;
  readonly dueAt: Instant | undefined;
  /** Whether a person named the date for what a reversal opens again: it counts, even if it is earlier. */
  readonly isNamed?: boolean;
}

/**
 * The changed matches, the new status of all affected items, and the new totals of joint actions. `lost` is the part of
 * an item that was written off. `takings` are what the party has paid for joint actions, or received from them.
 */
function effectsOf(before: OpenAccount, draft: Draft, posted: readonly string[], dates: Dates): Effects {
  const touched = new Set([...posted, ...draft.changes.flatMap(({ debit, credit }) => [debit, credit])]);
  const standing = [...touched].flatMap((itemId): Standing[] => {
    // A transfer is never matched, so no part of it is open.
    if (draft.item(itemId).kind === 'TRANSFER') return [];
    const { action, open, lost } = draft.item(itemId);
    const dueAt = dueAfter(before, draft, draft.item(itemId), dates);
    return [{ itemId, ...(action && { action }), open, ...(lost > 0 && { lost }), ...(dueAt && { dueAt }) }];
  });
  const takings = takingsOf(before, draft.account, touched);
  return { matches: draft.changes, standing, ...(takings.length > 0 && { takings }) };
}

/**
 * The due date of an item after the change. An open debt without one is due at `dueAt`, or else now. A debt that had
 * been settled and is open again gets `dueAt`, but only a person can set an earlier date than before.
 */
function dueAfter(
  before: OpenAccount,
  { account }: Draft,
  item: Item,
  { now, dueAt, isNamed }: Dates,
): Instant | undefined {
  const due = dueOf(account.items, item);
  if (item.open === 0 || item.minor < 0 || item.bound || item.kind === 'WRITE_OFF') return due;
  if (due === undefined) return dueAt ?? now;
  if (!dueAt || before.items.get(item.itemId)?.open !== 0) return due;
  return isNamed ? dueAt : latest(due, dueAt);
}
