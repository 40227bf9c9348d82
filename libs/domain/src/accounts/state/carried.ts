// An auditor may be allowed to see only the later events of an account. To fold them, the auditor needs the earlier
// state. This file cuts that state down to what the later events build on, so that it reveals as little as possible.
// Most items in it are "outlines": they keep their links and dates, and lose their amounts.
// An item's `minor` is its amount, and `left` is the part that was not reversed. A "match" says for how much a debt and
// a credit settle each other, and an item's `matchedBy` has the keys of its matches.
import { Map, OrderedMap, Set as ImmutableSet } from 'immutable';
import { groupBy, pick, sumBy, uniq } from 'es-toolkit';
import { getOrThrow } from '../../framework/get-or-throw';
import { isJointAction, isOfRecord, isOutlay } from '../chart';
import { findOriginalItemId, type Match, type OpenAccount } from './account';
import { ownCharges } from './continued-bills';
import { billsOfDebt } from './debts';
import { ownersPartId, deferralId, paymentOfDifference, replacedReversalId, wholeBillId } from './item-ids';
import { allItems, isRefundOfRound, itemsOfAction, type Item, type Items } from './items';

/**
 * Whether an item's amount counts for savings or kept commitments. The amounts of dues, payments and expenses do not.
 * An item has `observed` if paying it in time counts for the member's reliability.
 */
export function entersResults({ kind, observed, action, undoes }: Item): boolean {
  if (kind !== 'OBLIGATION' || undoes !== undefined) return false;
  return observed !== undefined || (action !== undefined && isJointAction(action));
}

/** These fields say how an item is linked with other items, and how it settled a bill. */
const outlineFields = [
  ...([
    'itemId',
    'nth',
    'kind',
    'undoes',
    'continues',
    'continuedBy',
    'debtId',
    'laterBills',
    'dues',
    'lapsed',
  ] as const),
  ...(['paidAt', 'countsFrom', 'datedAt', 'postedAt', 'guaranteed', 'payer', 'wasReturned'] as const),
];

/** This stands in for an amount above zero that the auditor may not see. */
const hiddenAmount = 1;

/** Reduces an item to its outline. Each amount is replaced by its sign: 1, -1 or 0. */
function toOutline(item: Item): Item {
  const { continues, ...links } = pick(item, outlineFields);
  const amounts = { minor: Math.sign(item.minor), left: Math.sign(item.left), open: 0, lost: 0 };
  return {
    ...links,
    ...amounts,
    ...(continues && { continues: { ...continues, minor: hiddenAmount } }),
    ...(isRefundOfRound(item) && pick(item, ['action'])),
    changed: [],
    matchedBy: [],
  };
}

/** A bill with its amounts, and the invoice numbers by which later bills find their debt. */
const toBillWithAmounts = (item: Item): Item => ({
  ...toOutline(item),
  ...pick(item, [
    'minor',
    'left',
    'open',
    'lost',
    'matchedBy',
    'lostMatches',
    'action',
    'against',
    'observed',
    'shown',
  ]),
  ...pick(item, ['disputed', 'isIncreaseOnly', 'excused', 'decidedBy', 'document', 'formerDocuments']),
});

/** Collects the items with these ids, and all items that `listLinks` leads to from them, directly or not. */
function collectLinkedItems(
  items: Items,
  ids: readonly string[],
  listLinks: (item: Item) => (string | undefined)[],
): Item[] {
  const reachedIds = new Set(ids);
  // The loop also visits the ids that it adds to the set.
  for (const id of reachedIds) {
    if (!items.has(id)) continue;
    for (const linkedId of listLinks(getOrThrow(items, id))) if (linkedId) reachedIds.add(linkedId);
  }
  return [...reachedIds].flatMap((id) => items.get(id) ?? []);
}

/** What is unpaid of a payer's share in a record follows from the share, the outlays and the bills that take them back. */
function listItemsOfPayer(items: Items, item: Item): Item[] {
  const itemsOfRecord = item.action && isOfRecord(item) ? itemsOfAction(items, item.action) : [];
  return itemsOfRecord.some(isOutlay) ? itemsOfRecord.filter(entersResults) : [];
}

const listOutlayIds = ({ items }: OpenAccount, recordIds: ReadonlySet<string>): string[] =>
  allItems(items).flatMap((item) => (isOutlay(item) && recordIds.has(item.action?.id ?? '') ? item.itemId : []));

/** Lists the ids of the items that an event can change, or report again, when it changes this item. */
const listIdsChangedTogether = (items: Items, item: Item) => [
  item.undoes,
  ...ownCharges(items, item.itemId),
  ...[...billsOfDebt(items, item), ...listItemsOfPayer(items, item)].map(({ itemId }) => itemId),
];

/** Lists the ids of the items that are read when the figures of this item are calculated. */
const listIdsReadTogether = (items: Items, item: Item) => [
  ...listIdsChangedTogether(items, item),
  ...item.dues.map(({ by }) => by),
  paymentOfDifference(item.itemId),
  deferralId(item.itemId),
  replacedReversalId(item.itemId),
];

/**
 * Cuts an account down for an auditor. Bills of joint actions and loans that the later events name keep their amounts
 * and matches. Other items that these events or bills lead to become outlines. The rest is left out.
 * @param namedIds the ids that occur in the later events and their facts
 * @param laterMatches how the later events change matches, which the auditor sees there
 */
export function carriedAccount(
  account: OpenAccount,
  namedIds: ReadonlySet<string>,
  laterMatches: readonly Match[] = [],
): OpenAccount {
  const changedItems = collectLinkedItems(account.items, [...namedIds, ...listOutlayIds(account, namedIds)], (item) =>
    listIdsChangedTogether(account.items, item),
  );
  const bills = changedItems.filter(entersResults);
  const matchKeys = bills.flatMap(({ matchedBy }) => matchedBy);
  const matches = Map(matchKeys.map((key) => [key, getOrThrow(account.matches, key)]));
  const corrections = listCorrections(account, bills);
  const everMatched = [...matches.values(), ...corrections.flatMap(({ changed }) => changed)];
  // If an item is listed twice, its later form is kept.
  const keptItems = [
    ...listOutlines(account, [...changedItems, ...corrections], matches, everMatched, laterMatches),
    ...listRelatedOutlines(account, changedItems, namedIds),
    ...corrections,
    ...bills.map(toBillWithAmounts),
  ];
  // `prepaidBills` has the ids of purchases. `notices` has the member's reports that it paid a bill.
  const involvedPrepaidBills = account.prepaidBills?.filter((id) => isActionInvolved(id, changedItems, namedIds));
  const confirmedRecords = account.confirmedRecords?.filter((id) => isActionInvolved(id, changedItems, namedIds));
  const namedNotices = account.notices?.filter((_notice, billId) => namedIds.has(billId));
  const noticesWithoutAmounts = namedNotices?.map((notice) => ({ ...notice, minor: hiddenAmount }));
  return {
    ...pick(account, ['status', 'whose', 'currency', 'closures']),
    items: OrderedMap(keptItems.map((item) => [item.itemId, item])),
    matches,
    open: ImmutableSet(),
    entered: Map(),
    rejected: Map(),
    prepaidBills: involvedPrepaidBills ?? ImmutableSet(),
    ...(confirmedRecords && { confirmedRecords }),
    notices: noticesWithoutAmounts ?? OrderedMap(),
  };
}

/**
 * Numbers the items of a cut-down account without gaps. A new item's place is the number of items before it, so it would
 * otherwise seem older than they are.
 */
export function withoutGaps(account: OpenAccount): OpenAccount {
  const items = allItems(account.items).map((item, nth): Item => ({ ...item, nth }));
  return { ...account, items: OrderedMap(items.map((item) => [item.itemId, item])) };
}

const isActionInvolved = (actionId: string, changedItems: readonly Item[], namedIds: ReadonlySet<string>): boolean =>
  namedIds.has(actionId) || changedItems.some(({ action }) => action?.id === actionId);

/**
 * Lists the corrections of these bills with their amounts, and the corrections of credits that had settled them. Each
 * has what it changed of the bills' matches. If a paid bill was lowered and is raised again, the member gets new time to
 * pay what the lowering had returned to it.
 */
function listCorrections({ items }: OpenAccount, bills: readonly Item[]): Item[] {
  const billIds = new Set(bills.map(({ itemId }) => itemId));
  const corrections = allItems(items).filter(({ kind, undoes }) => kind === 'OBLIGATION' && undoes !== undefined);
  return corrections.flatMap((item) => {
    const changed = item.changed.filter(({ debit }) => billIds.has(debit));
    const correctsBill = billIds.has(findOriginalItemId(items, item.itemId));
    if (!correctsBill && changed.length === 0) return [];
    return { ...toOutline(item), ...pick(item, correctsBill ? ['action', 'minor', 'left'] : ['action']), changed };
  });
}

/**
 * Lists the outlines of the changed items, of the items that were ever matched with the bills, and of all items that are
 * read with these. A credit keeps its amount only up to the total of the bills that it settled, and of what it settles
 * later, since no more of it can be returned by their corrections.
 */
function listOutlines(
  { items }: OpenAccount,
  changedItems: readonly Item[],
  matches: Map<string, Match>,
  everMatched: readonly Match[],
  laterMatches: readonly Match[],
): Item[] {
  const matchedIds = everMatched.flatMap(({ debit, credit }) => [debit, credit]);
  const ids = [...changedItems.map(({ itemId }) => itemId), ...matchedIds];
  const readItems = collectLinkedItems(items, ids, (item) => listIdsReadTogether(items, item));
  const matchesByCredit = groupBy(everMatched, ({ credit }) => credit);
  const laterMatchesByCredit = groupBy(laterMatches, ({ credit }) => credit);
  const correctedIds = new Set(changedItems.filter(({ changed }) => changed.length > 0).map(({ undoes }) => undoes));
  return readItems.map((item) => {
    // The part of an advance that was written off (`lost`) is a cost of its joint action, so it is kept.
    const isPaidOut = item.kind === 'PAYMENT' && item.minor > 0;
    const lossFields = isPaidOut ? pick(item, ['action', 'lost']) : {};
    const keptMatchKeys = item.matchedBy.filter((key) => matches.has(key));
    const settledIds = uniq((matchesByCredit[item.itemId] ?? []).map(({ debit }) => debit));
    const settledTotal = sumBy(settledIds, (id) => getOrThrow(items, id).minor);
    const settledLater = sumBy(laterMatchesByCredit[item.itemId] ?? [], ({ minor }) => Math.max(0, minor));
    const left = Math.min(item.left, Math.max(hiddenAmount, settledTotal + settledLater));
    const actionField = correctedIds.has(item.itemId) ? pick(item, ['action']) : {};
    return { ...toOutline(item), ...lossFields, ...actionField, left, matchedBy: keptMatchKeys };
  });
}

/**
 * Lists the outlines of two more kinds of item, whose mere existence affects the figures:
 * - the bills of the purchases that are involved, which decide how a prepayment counts
 * - what an asset's owner earns by a changed charge, which decides how that charge counts
 */
function listRelatedOutlines(
  { items }: OpenAccount,
  changedItems: readonly Item[],
  namedIds: ReadonlySet<string>,
): Item[] {
  const earningIds = changedItems.map(({ itemId }) => ownersPartId(wholeBillId(itemId)));
  const ownersEarnings = earningIds.flatMap((id) => items.get(id) ?? []);
  const isBillOfInvolvedPurchase = ({ action, observed }: Item): boolean => {
    if (!observed || action?.kind !== 'bulkPurchase') return false;
    return isActionInvolved(action.id, changedItems, namedIds);
  };
  const billsOfPurchases = allItems(items)
    .filter(isBillOfInvolvedPurchase)
    .map((item) => ({ ...toOutline(item), ...pick(item, ['action', 'observed']) }));
  return [...ownersEarnings.map(toOutline), ...billsOfPurchases];
}
